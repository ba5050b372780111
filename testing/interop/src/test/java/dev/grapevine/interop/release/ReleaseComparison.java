package dev.grapevine.interop.release;

import dev.grapevine.interop.lab.LoneGoPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The program behind {@code testing/follow}. Its arguments are the directories of the earlier and of the new answers, and the parts. */
public final class ReleaseComparison {
    private ReleaseComparison() {}

    private enum Part {
        CHAINS(interview -> new ChainQuestions(interview).ask()),
        PROPOSALS(interview -> new ProposalQuestions(interview, "endorsement").ask()),
        QUERIES(interview -> {
            interview
                    .answers()
                    .notAsked(
                            "json-queries: regular-expressions.jsonl",
                            "these are answers of CouchDB, and not of Fabric");
            new ProposalQuestions(interview, "json-queries").ask();
        }),
        IDENTITIES(interview -> new IdentityQuestions(interview).ask()),
        CONFIGURATIONS(interview -> new ConfigurationQuestions(interview).askPolicies()),
        UPDATES(interview -> new ConfigurationQuestions(interview).askUpdates());

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
        private final Questions questions;

        Part(Questions questions) {
            this.questions = questions;
        }
    }

    private interface Questions {
        void ask(Interview interview) throws IOException, InterruptedException;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path earlier = Path.of(arguments[0]);
        Path results = Files.createDirectories(Path.of(arguments[1]));
        List<String> wanted = List.of(arguments).subList(2, arguments.length);
        boolean same = true;
        for (Part part : Part.values()) {
            String name = part.name().toLowerCase(Locale.ROOT);
            if (wanted.isEmpty() || wanted.contains(name)) {
                same &= compare(part, name, earlier, results);
            } else {
                IO.println(name + ": not asked");
            }
        }
        System.exit(same ? 0 : 1);
    }

    private static boolean compare(Part part, String name, Path earlier, Path results)
            throws IOException, InterruptedException {
        Interview interview = new Interview(LoneGoPeer.workFolder(name));
        boolean whole = true;
        try {
            part.questions.ask(interview);
        } catch (IOException | RuntimeException | AssertionError e) {
            whole = false;
            interview.answers().notAsked(name + ": the rest", "this part has failed");
            IO.println(name + " has failed: " + e);
        }
        Path recorded = earlier.resolve(name + ".tsv.gz");
        interview.answers().write(results.resolve(recorded.getFileName()));
        Answers.Comparison comparison = interview.answers().since(Answers.read(recorded));
        comparison.changed().forEach(change -> IO.println("CHANGED " + change));
        Path open = results.resolveSibling(name + "-not-compared.txt");
        IO.println("%s: %d changed since %s, %d unchanged, %d not compared (see %s)"
                .formatted(
                        name,
                        comparison.changed().size(),
                        earlier.getFileName(),
                        comparison.unchanged(),
                        comparison.open().values().stream().mapToInt(List::size).sum(),
                        open));
        List<String> lines = new ArrayList<>();
        comparison.open().forEach((reason, questions) -> {
            IO.println("%7d: %s".formatted(questions.size(), reason));
            questions.forEach(question -> lines.add(question + "\t" + reason));
        });
        Files.write(open, lines);
        return whole && Files.exists(recorded) && comparison.changed().isEmpty() && comparison.lost() == 0;
    }
}
