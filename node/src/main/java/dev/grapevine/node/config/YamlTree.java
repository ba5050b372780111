package dev.grapevine.node.config;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.SavedText;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.yaml.YamlText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A YAML file laid flat: dotted keys to scalars and lists. Keys are compared without case, as Fabric's reader does. */
public final class YamlTree {
    private static final Pattern PIN = Pattern.compile("(?im)^[^#\\n]*\\bpin\\b[\"': \\t]*[^\"':#\\s]");
    private static final Pattern LINE = Pattern.compile(", line (\\d+), column");

    private YamlTree() {}

    /** An order and equality of keys that knows no case. */
    public static <V> Map<String, V> byKey() {
        return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    }

    /**
     * The values of a file.
     *
     * @param discarded the values that a repeated key has replaced, and those of further documents
     */
    public record Contents(Map<String, Object> values, List<Map.Entry<String, Object>> discarded) {}

    public static Contents read(Path file) throws IOException, ConfigurationException {
        if (Files.isDirectory(file)) {
            throw new ConfigurationException(file.toString(), List.of("it is a directory, not a file"));
        }
        try {
            ByteString saved = ByteString.copyFrom(Files.readAllBytes(file));
            List<Map.Entry<String, Object>> written = new ArrayList<>();
            BiConsumer<String, Object> note = (key, value) -> written.add(Map.entry(key, value));
            Object root = parse(saved, (key, lost) -> flatten(key, lost, UnaryOperator.identity(), note));
            if (root == null && saved.toString(StandardCharsets.ISO_8859_1).indexOf('#') < 0) {
                throw new IllegalArgumentException("is empty");
            }
            if (root != null && !(root instanceof Map)) {
                throw new IllegalArgumentException("must be a YAML mapping that begins with 'peer:'");
            }
            Map<String, Object> flat = byKey();
            flatten("", root, YamlTree::inVipersOrder, flat::put);
            flatten("", root, UnaryOperator.identity(), note);
            written.removeIf(entry -> entry.getValue().equals(flat.get(entry.getKey())));
            return new Contents(flat, written);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(file.toString(), List.of("it " + e.getMessage()));
        }
    }

    /** The parser's message quotes the lines around an error, and a PIN must not be among them. */
    private static @Nullable Object parse(ByteString saved, BiConsumer<String, Object> replaced) {
        try {
            return YamlText.parseLeniently(saved, replaced);
        } catch (IllegalArgumentException e) {
            List<String> lines = LINE.matcher(String.valueOf(e.getMessage()))
                    .results()
                    .map(line -> line.group(1))
                    .toList();

            if (lines.isEmpty() || !PIN.matcher(SavedText.decode(saved)).find()) {
                throw e;
            }
            throw new IllegalArgumentException("is not YAML near line " + lines.get(lines.size() - 1)
                    + "; the lines are not quoted, because the file contains a PIN");
        }
    }

    /** @param choice selects and orders the entries of each mapping */
    private static void flatten(
            String key, @Nullable Object value, UnaryOperator<Map<?, ?>> choice, BiConsumer<String, Object> leaves) {
        if (value instanceof Map && hasMappings(key)) {
            leaves.accept(key, asList(value));
        } else if (value instanceof Map<?, ?> branch) {
            String prefix = key.isEmpty() ? "" : key + ".";
            choice.apply(branch).forEach((name, child) -> flatten(prefix + name, child, choice, leaves));
        } else if (value != null) {
            leaves.accept(key, value);
        }
    }

    /** Viper prefers a name with capitals to the same name without, and {@code a.b} to {@code b} below {@code a}. */
    private static Map<String, Object> inVipersOrder(Map<?, ?> branch) {
        Map<String, Object> children = byKey();
        branch.forEach((key, child) -> {
            String name = String.valueOf(key);
            if (!children.containsKey(name) || !name.equals(name.toLowerCase(Locale.ROOT))) {
                children.put(name, child);
            }
        });
        return children;
    }

    /** Viper takes a single mapping for a list of one. */
    private static boolean hasMappings(String name) {
        return KeyCatalogue.find(name)
                .filter(key -> key.type() == Key.Type.MAPPINGS)
                .isPresent();
    }

    /**
     * Reads a list of mappings, which a variable holds as YAML text. Empty entries are left out.
     *
     * @throws IllegalArgumentException if the value is neither a list nor a single mapping
     */
    public static List<?> asList(Object value) {
        Object parsed = value instanceof String text ? YamlText.parse(text) : value;
        if (parsed instanceof Map<?, ?> single) {
            return single.isEmpty() ? List.of() : List.of(single);
        }
        if (parsed == null || parsed instanceof List) {
            return parsed == null
                    ? List.of()
                    : ((List<?>) parsed).stream().filter(Objects::nonNull).toList();
        }
        throw new IllegalArgumentException("has '" + value + "' in place of a list");
    }

    /** How an environment variable for this key is called. */
    public static String environmentName(String key) {
        return "CORE_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
