package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No chain of imports in the main code may lead back to the package or the file where it began. */
@Tag("full")
class ImportCyclesTest {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?dev\\.grapevine\\.([a-z0-9.]+[A-Z]\\w*)");

    private final Map<String, Set<String>> unchecked = new TreeMap<>();
    private final List<String> chain = new ArrayList<>();
    private final List<String> cycles = new ArrayList<>();

    @Test
    void packagesFormNoCycle() {
        readImportsOf(ImportCyclesTest::packageOf);
        assertThat(unchecked.get("peer")).contains("node");

        assertNoCycle();
    }

    @Test
    void filesFormNoCycle() {
        readImportsOf(UnaryOperator.identity());
        assertThat(unchecked.get("node.GossipMember")).contains("node.data.SharedData");

        assertNoCycle();
    }

    /**
     * Counts {@code node.data} as part of {@code node}. Programs import {@code GossipMember}, which returns {@code
     * data.SharedData}, whose collections return {@code Subscription}, so none of the three can move.
     */
    private static String packageOf(String type) {
        String name = type.substring(0, type.lastIndexOf('.'));
        return name.equals("node.data") ? "node" : name;
    }

    private void readImportsOf(UnaryOperator<String> unit) {
        for (String module : SourceTree.modules()) {
            SourceTree.mainClasses(module)
                    .forEach((name, file) -> unchecked
                            .computeIfAbsent(unit.apply(name), first -> new TreeSet<>())
                            .addAll(imports(file).stream().map(unit).toList()));
        }
    }

    private void assertNoCycle() {
        List.copyOf(unchecked.keySet()).forEach(this::follow);
        assertThat(cycles).as("import cycles").isEmpty();
    }

    private void follow(String name) {
        int start = chain.indexOf(name);
        if (start >= 0) {
            cycles.add(String.join(" -> ", chain.subList(start, chain.size())) + " -> " + name);
        }
        Set<String> imported = unchecked.remove(name);
        if (imported != null) {
            chain.add(name);
            imported.stream().filter(other -> !other.equals(name)).forEach(this::follow);
            chain.remove(name);
        }
    }

    private static List<String> imports(Path file) {
        return SourceTree.matches(IMPORT, SourceTree.read(file));
    }
}
