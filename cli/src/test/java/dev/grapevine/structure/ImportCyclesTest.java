package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A package and its subpackages may use each other, but no chain of imports may lead back to the file where it began. */
@Tag("full")
class ImportCyclesTest {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?dev\\.grapevine\\.([a-z0-9.]+[A-Z]\\w*)");

    private final Map<String, List<String>> unchecked = new TreeMap<>();
    private final List<String> chain = new ArrayList<>();
    private final List<String> cycles = new ArrayList<>();

    @Test
    void theImportsOfTheMainCodeFormNoCycle() {
        for (String module : SourceTree.modules()) {
            SourceTree.mainClasses(module).forEach((name, file) -> unchecked.put(name, imports(file)));
        }
        assertThat(unchecked.get("peer.PeerOptions")).contains("node.NodeOptions");

        List.copyOf(unchecked.keySet()).forEach(this::follow);

        assertThat(cycles).as("import cycles").isEmpty();
    }

    private void follow(String name) {
        int start = chain.indexOf(name);
        if (start >= 0) {
            cycles.add(String.join(" -> ", chain.subList(start, chain.size())) + " -> " + name);
        }
        List<String> imported = unchecked.remove(name);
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
