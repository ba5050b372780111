package dev.grapevine.structure;

import static dev.grapevine.structure.SourceTree.TOP;
import static dev.grapevine.structure.SourceTree.matches;
import static dev.grapevine.structure.SourceTree.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table of modules in the architecture must agree with the POMs and the sources. */
@Tag("full")
class ModuleTableTest {
    private static final Pattern NAME = Pattern.compile("([a-z][a-z0-9./-]*)");
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(grapevine-[^<]+)");
    private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>(.*?)</dependency>");

    private final List<Row> rows = read(TOP.resolve("docs/internals/architecture.md"))
            .lines()
            .dropWhile(line -> !line.startsWith("| module |"))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .map(Row::parse)
            .toList();

    private record Row(String module, String artifact, List<String> packages, List<String> dependencies) {
        static Row parse(String line) {
            String[] cells = line.replace("`", "").split("\\|", -1);
            return new Row(cells[1].strip(), cells[2].strip(), matches(NAME, cells[3]), matches(NAME, cells[5]));
        }

        String pom() {
            return read(TOP.resolve(module).resolve("pom.xml"));
        }
    }

    @Test
    void everyModuleHasARowWithItsArtifact() {
        assertThat(SourceTree.modules())
                .filteredOn(module -> !module.matches("(config|examples|testing)/.*"))
                .containsExactlyInAnyOrderElementsOf(
                        rows.stream().map(Row::module).toList());
        assertThat(rows)
                .isNotEmpty()
                .allSatisfy(row -> assertThat(matches(ARTIFACT, row.pom())).startsWith(row.artifact()));
    }

    /** It follows that no package is split across jars. */
    @Test
    void everyClassIsInTheModuleThatNamesItsPackage() {
        List<String> named = rows.stream()
                .flatMap(row -> row.packages().stream())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();

        assertThat(named).doesNotHaveDuplicates();
        for (Row row : rows) {
            Set<String> found = new TreeSet<>();
            for (String type : SourceTree.mainClasses(row.module()).keySet()) {
                found.add(named.stream()
                        .filter(name -> type.startsWith(name + "."))
                        .findFirst()
                        .orElse(type));
            }
            assertThat(found).as("packages of %s", row.module()).hasSameElementsAs(row.packages());
        }
    }

    @Test
    void aModuleDependsOnTheModulesInItsRowAndOnTheirs() {
        Map<String, Set<String>> artifactsOf = new HashMap<>();
        for (Row row : rows) {
            assertThat(artifactsOf.keySet()).as("rows above %s", row.module()).containsAll(row.dependencies());
            Set<String> allowed = new TreeSet<>(Set.of(row.artifact()));
            row.dependencies().forEach(module -> allowed.addAll(artifactsOf.get(module)));
            artifactsOf.put(row.module(), allowed);

            assertThat(matches(DEPENDENCY, row.pom()))
                    .filteredOn(dependency -> !dependency.contains(">test-jar<") && !dependency.contains(">test<"))
                    .flatMap(dependency -> matches(ARTIFACT, dependency))
                    .as("dependencies of %s", row.module())
                    .isSubsetOf(allowed)
                    .containsAll(rows.stream()
                            .filter(other -> row.dependencies().contains(other.module()))
                            .map(Row::artifact)
                            .toList());
        }
    }

    /** A module depends only on earlier rows. */
    @Test
    void theGossipServiceComesBeforeEveryPartOfThePeer() {
        assertThat(rows.stream().map(Row::module).takeWhile(module -> !module.startsWith("peer-node")))
                .contains("gossip-service");
    }
}
