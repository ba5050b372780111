package dev.grapevine.structure;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.Section;
import dev.grapevine.node.config.KeyCatalogue;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Compares docs/reference/configuration.md and the peer image's {@code core.yaml} with the declarations of the keys, and rewrites
 * both with {@code -Dgenerate=true}.
 */
class KeyReferenceTest {
    private static final String PACKAGE = Key.class.getPackageName();
    private static final String BEGIN = "<!-- The rest is generated from " + PACKAGE + " by KeyReferenceTest. -->\n";
    private static final Pattern YAML_ENTRY = Pattern.compile("( *)([\\w-]+): ?(.*)");

    @Test
    void theManualIsUpToDate() throws IOException {
        String tables =
                KeyCatalogue.SECTIONS.stream().map(KeyReferenceTest::table).collect(joining());
        GeneratedText.assertRest(
                Checkout.path("docs/reference/configuration.md"), BEGIN, contents() + tables + goPeerTable());
    }

    /** The file keeps its selection of keys, their order and its comments. */
    @Test
    void theImagesFileHasTheDeclaredValues() throws IOException {
        Path file = Checkout.path("config/peer-image/core.yaml");
        List<String> names = new ArrayList<>();
        StringBuilder expected = new StringBuilder();
        for (String line : Files.readAllLines(file)) {
            Matcher entry = YAML_ENTRY.matcher(line);
            Optional<String> declared = Optional.empty();
            if (entry.matches()) {
                names.subList(Math.min(names.size(), entry.group(1).length() / 2), names.size())
                        .clear();
                names.add(entry.group(2));
                declared = KeyCatalogue.find(String.join(".", names))
                        .flatMap(key -> key.imageValue().or(key::defaultText))
                        .filter(value -> !isSameDuration(value, entry.group(3)));
            }
            expected.append(declared.map(value -> entry.group(1) + entry.group(2) + ": " + value)
                            .orElse(line))
                    .append('\n');
        }

        GeneratedText.assertFile(file, expected.toString());
    }

    @Test
    void everyDeclaredKeyIsListedAndUsed() throws Exception {
        StringBuilder sources = new StringBuilder();
        List<Field> constants = new ArrayList<>();
        for (Path file : SourceTree.javaFiles()) {
            String name = file.getFileName().toString().replace(".java", "");
            if (file.getParent().endsWith("base/settings") && name.endsWith("Keys")) {
                constants.addAll(List.of(Class.forName(PACKAGE + "." + name).getFields()));
            } else if (file.toString().contains("/main/")) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.contains("Keys."))
                        .forEach(line -> sources.append(line).append('\n'));
            }
        }
        List<String> words = List.of(sources.toString().split("[^\\w.]+|\\.(?=[a-z])"));

        assertThat(constants)
                .filteredOn(field -> field.getType() == Key.class)
                .isNotEmpty()
                .allSatisfy(field -> {
                    Key<?> key = (Key<?>) field.get(null);
                    String constant = field.getDeclaringClass().getSimpleName() + "." + field.getName();
                    assertThat(KeyCatalogue.find(key.name()))
                            .as("the section of %s is listed", key)
                            .contains(key);
                    // DockerReader passes on all keys of hostConfig without naming them.
                    assertThat(key.name().startsWith("vm.docker.hostConfig.") || words.contains(constant))
                            .as("%s is used", constant)
                            .isTrue();
                });
    }

    /** Scripts that edit the file expect Fabric's spelling, such as 7200s. */
    private static boolean isSameDuration(String one, String other) {
        return GoDuration.parse(one).isPresent() && GoDuration.parse(one).equals(GoDuration.parse(other));
    }

    private static String contents() {
        return KeyCatalogue.SECTIONS.stream()
                .map(Section::title)
                .map(title -> "[%s](#%s)"
                        .formatted(title, title.toLowerCase(Locale.ROOT).replaceAll(",? ", "-")))
                .collect(joining(" ·\n", "\n", "\n"));
    }

    private static String table(Section section) {
        return "\n### " + section.title()
                + "\n\n| key | compared with Fabric | default | meaning |\n|---|---|---|---|\n"
                + rows(section);
    }

    /** Neighbouring keys that differ only in their names share a row. */
    private static String rows(Section section) {
        List<Key<?>> keys = section.keys();
        StringBuilder rows = new StringBuilder();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            names.add("`" + keys.get(i) + "`");
            String cells = cellsAfterName(keys.get(i));
            if (i + 1 == keys.size() || !cells.equals(cellsAfterName(keys.get(i + 1)))) {
                rows.append("| ").append(String.join(", ", names)).append(cells);
                names.clear();
            }
        }
        return rows.toString();
    }

    private static String cellsAfterName(Key<?> key) {
        String treatment = key.treatment().name().toLowerCase(Locale.ROOT);
        String byDefault = key.defaultNote()
                .or(() -> key.defaultText().map(text -> "`" + text + "`"))
                .orElse("–");
        String inImage =
                key.imageValue().map(text -> " (image: `" + text + "`)").orElse("");
        return " | " + treatment + " | " + byDefault + inImage + " | " + key.description() + bounds(key) + " |\n";
    }

    private static String bounds(Key<?> key) {
        if (key.maximum() < Integer.MAX_VALUE) {
            return " The range is " + key.minimum() + " to " + key.maximum() + ".";
        }
        return key.minimum() > 1 ? " The minimum is " + key.minimum() + "." : "";
    }

    private static String goPeerTable() {
        return "\n### Keys with a Go peer's default\n\n| key | default under `peer node start` |\n|---|---|\n"
                + KeyCatalogue.KEYS.stream()
                        .flatMap(key -> goPeerDefault(key).map(text -> "| `" + key + "` | " + text + " |\n").stream())
                        .collect(joining());
    }

    /** An installation waits for the longer of two timeouts, so the declared default alone would mislead. */
    private static Optional<String> goPeerDefault(Key<?> key) {
        String prefix = key.equals(ChaincodeKeys.INSTALL_TIMEOUT) ? "`chaincode.executetimeout`, but at least " : "";
        return key.goPeerDefault().map(text -> prefix + "`" + text + "`");
    }
}
