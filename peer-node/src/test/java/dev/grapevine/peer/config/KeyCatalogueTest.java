package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyCatalogueTest {
    private final KeyCatalogue catalogue = KeyCatalogue.load();

    @Test
    void promisesToHonourExactlyWhatIsRead() {
        Settings settings = new Settings(
                Map.of("peer.tls.enabled", true, "operations.tls.enabled", true), Map.of(), Path.of("core.yaml"));
        CoreYaml.build(settings, List.of(), List.of());

        Set<String> promised = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        catalogue.entries().stream()
                .filter(key -> key.treatment() != KeyCatalogue.Treatment.IGNORED)
                .forEach(key -> promised.add(key.name()));
        assertThat(settings.asked()).containsExactlyElementsOf(promised);
    }

    @Test
    void namesTheDefaultThatApplies() {
        PeerConfiguration unset = configuredBy(Map.of());

        assertThat(catalogue.entries())
                .filteredOn(key -> key.byDefault().startsWith("`"))
                .isNotEmpty()
                .allSatisfy(key -> {
                    String variable =
                            "CORE_" + key.name().toUpperCase(Locale.ROOT).replace('.', '_');
                    assertThat(configuredBy(Map.of(variable, key.byDefault().replace("`", ""))))
                            .as(key.name())
                            .isEqualTo(unset);
                });
    }

    private static PeerConfiguration configuredBy(Map<String, String> variables) {
        Settings settings = new Settings(Map.of("peer.tls.enabled", true), variables, Path.of("core.yaml"));
        return CoreYaml.build(settings, List.of(), List.of());
    }

    @Test
    void isTheTableInTheManual() throws Exception {
        Path manual = Path.of(System.getProperty("user.dir")).resolve("../docs/configuration.md");

        StringBuilder table =
                new StringBuilder("| key | compared with Fabric | default | meaning |\n|---|---|---|---|\n");
        catalogue
                .entries()
                .forEach(key -> table.append("| `%s` | %s | %s | %s |%n"
                        .formatted(
                                key.name(),
                                key.treatment().name().toLowerCase(Locale.ROOT),
                                key.byDefault(),
                                key.what())));
        assertThat(Files.readString(manual)).contains(table);
    }
}
