package dev.grapevine.structure;

import static dev.grapevine.structure.SourceTree.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** References in the documents must lead somewhere. */
@Tag("full")
class DocumentsTest {
    private static final Path TOP = SourceTree.TOP;
    private static final Path DOCS = TOP.resolve("docs");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern FENCED = Pattern.compile("(?s)```.*?```");
    private static final Pattern CITED_PAGE = Pattern.compile("\\b((?:docs|testing)/[\\w/-]+\\.md)");
    private static final Pattern CITED_SECTION = Pattern.compile("fabric-protocol\\.md (\\d+(?:\\.\\d+)?)");
    private static final Pattern SECTION = Pattern.compile("(?m)^#+ (\\d+(?:\\.\\d+)?)");
    private static final Pattern CODE = Pattern.compile("`([^`\n]+)`");
    private static final Pattern CLASS = Pattern.compile("(?<![A-Za-z_.])(?:[a-z]+\\.)*([A-Z][a-z]\\w+)");
    /** A word with a capital letter within, as only names in the sources have them. */
    private static final Pattern NAME = Pattern.compile("\\b([A-Za-z][a-z]+[A-Z]\\w*)");
    /** Named in the text and not ours. */
    private static final Set<String> OF_THE_JDK =
            Set.of("TreeMap", "LinkedHashMap", "ArrayList", "ScheduledThreadPoolExecutor");

    @Test
    void everyLinkLeadsToAFileOfTheProjectAndToAHeadingInIt() {
        for (Path document : documents()) {
            assertThat(matches(LINK, read(document)))
                    .as("links of %s", document)
                    .allSatisfy(link -> assertLeadsSomewhere(document, link.split("#", -1)));
        }
    }

    @Test
    void theIndexListsEveryPage() {
        Path index = TOP.resolve("docs/README.md");

        assertThat(SourceTree.files(TOP.resolve("docs"), ".md"))
                .filteredOn(page -> !page.equals(index))
                .map(page -> DOCS.relativize(page).toString().replace(File.separatorChar, '/'))
                .isSubsetOf(matches(LINK, read(index)));
    }

    @Test
    void everyPageThatTheDeploymentFilesCiteExists() {
        assertThat(Stream.of(".yaml", ".yml", ".service"))
                .flatMap(ending ->
                        SourceTree.files(TOP.resolve("config"), ending).toList())
                .flatMap(file -> matches(CITED_PAGE, read(file)))
                .isNotEmpty()
                .allMatch(page -> Files.exists(TOP.resolve(page)));
    }

    private static void assertLeadsSomewhere(Path document, String[] fileAndAnchor) {
        Path target = fileAndAnchor[0].isEmpty() ? document : document.resolveSibling(fileAndAnchor[0]);
        assertThat(target).exists();
        if (fileAndAnchor.length > 1) {
            assertThat(anchors(target)).contains(fileAndAnchor[1]);
        }
    }

    /** The anchors that GitHub makes of a page's headings. */
    private static List<String> anchors(Path page) {
        return matches(HEADING, FENCED.matcher(read(page)).replaceAll("")).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    @Test
    void everyPageAndSectionThatTheSourcesCiteExists() {
        List<String> sections = matches(SECTION, read(TOP.resolve("proto/fabric-protocol.md")));

        assertThat(SourceTree.javaFiles()).allSatisfy(source -> {
            String text = read(source);
            assertThat(matches(CITED_PAGE, text)).allMatch(page -> Files.exists(TOP.resolve(page)));
            assertThat(matches(CITED_SECTION, text)).isSubsetOf(sections);
        });
    }

    @Test
    void everyClassInTheArchitectureExists() {
        Set<String> classes = classes();
        classes.addAll(OF_THE_JDK);

        String contributing = read(TOP.resolve("CONTRIBUTING.md"));
        String ledger = read(TOP.resolve("peer-node/ledger/README.md"));
        String text = read(TOP.resolve("docs/internals/architecture.md"))
                + contributing.substring(contributing.indexOf("## Add a configuration key"))
                + ledger.substring(0, ledger.indexOf("## Key layout"));

        List<String> named = matches(CODE, text).stream()
                .flatMap(code -> matches(CLASS, code).stream())
                .toList();

        assertThat(named).isNotEmpty().isSubsetOf(classes);
    }

    @Test
    void everyNameInTheTextsOnTheCodeIsInTheSources() {
        Set<String> names = SourceTree.javaFiles().stream()
                .flatMap(file -> matches(NAME, read(file)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        List<Path> texts = Stream.of(
                        "docs/internals/protocol.md", "docs/internals/decisions.md", "testing/simulation.md")
                .map(TOP::resolve)
                .toList();

        assertThat(texts)
                .allSatisfy(text -> assertThat(matches(CODE, read(text)))
                        .flatMap(code -> matches(NAME, code))
                        .isSubsetOf(names));
    }

    private static List<Path> documents() {
        return Stream.concat(
                        Stream.of(
                                        "README.md",
                                        "CHANGELOG.md",
                                        "CONTRIBUTING.md",
                                        "SECURITY.md",
                                        "laboratory/README.md",
                                        "laboratory/commands.md",
                                        "laboratory/simulation/README.md",
                                        "config/README.md",
                                        "proto/fabric-protocol.md",
                                        "crypto/README.md",
                                        "peer-node/ledger/README.md",
                                        "peer-node/transactions/README.md",
                                        "testing/README.md",
                                        "testing/simulation.md",
                                        "testing/qualification/README.md",
                                        "testing/interop/README.md")
                                .map(TOP::resolve),
                        SourceTree.files(TOP.resolve("docs"), ".md"))
                .toList();
    }

    private static Set<String> classes() {
        return SourceTree.javaFiles().stream()
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .toList();
    }
}
