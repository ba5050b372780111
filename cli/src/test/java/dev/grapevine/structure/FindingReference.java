package dev.grapevine.structure;

import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of all findings, which only the site has. config/site compiles this class without the test libraries. */
final class FindingReference {
    private static final String HEADING =
            "\n## All findings\n\n| finding | severity | ready | cause | what to do |\n|---|---|---|---|---|\n";

    private FindingReference() {}

    /** Appends the table to the site's copy of docs/reference/findings.md, whose path is the argument. */
    public static void main(String[] arguments) throws IOException {
        Stream<String> problems = Stream.of(Problem.values()).map(problem -> row(problem.of("", ""), problem.cause()));
        Stream<String> conditions = Stream.of(Condition.values())
                .flatMap(condition -> new ActiveCondition(new ChannelId("any"), condition, "", false)
                        .toFinding().map(finding -> row(finding, "The channel " + condition.phrase() + ".")).stream());
        String table = Stream.concat(problems, conditions).sorted().collect(Collectors.joining("", HEADING, ""));
        Files.writeString(Path.of(arguments[0]), table, StandardOpenOption.APPEND);
    }

    private static String row(HealthFinding finding, String cause) {
        String remedy = finding.remedy().replaceAll("(?<!\\w)'([^']+)'", "`$1`");
        return "| "
                + String.join(
                        " | ",
                        '`' + finding.name() + '`',
                        finding.severity().label(),
                        finding.unready() ? "**no**" : "yes",
                        cause,
                        remedy)
                + " |\n";
    }
}
