package dev.grapevine.node.config;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.SettingValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the keys that an application sets by name into a reading, which then takes the same path as a file. */
public final class KeyChanges {
    /** Relative paths start at the directory of this file, which is never opened. */
    private static final Path IN_WORKING_DIRECTORY = Path.of("core.yaml");

    private KeyChanges() {}

    /**
     * Returns the declaration of a key that has an effect.
     *
     * @throws IllegalArgumentException if the key is unknown or ignored
     */
    public static Key<?> declaration(String name) {
        Key<?> key = KeyCatalogue.find(name)
                .filter(found -> isSpelt(found, name))
                .orElseThrow(() -> new IllegalArgumentException(name + " is not a known key." + suggestion(name)));
        if (key.treatment() == Key.Treatment.IGNORED) {
            throw new IllegalArgumentException(
                    key.isWildcard()
                            ? name + " is not a key that Grapevine reads." + suggestion(name)
                            : name + " has no effect on this peer. " + key.description());
        }
        return key;
    }

    /** The catalogue takes underscores for dots, but the value of such a name would never be read. */
    private static boolean isSpelt(Key<?> key, String name) {
        return name.regionMatches(true, 0, key.name(), 0, key.name().length() - (key.isWildcard() ? 1 : 0));
    }

    private static String suggestion(String name) {
        return KeyCatalogue.probable(name)
                .filter(meant -> !meant.endsWith("*"))
                .map(meant -> " Did you mean " + meant + "?")
                .orElse("");
    }

    /**
     * Reads new values over earlier ones.
     *
     * @throws IllegalArgumentException if a key is unknown, ignored or given twice, or if a value is null
     */
    public static Settings of(Map<String, ?> given, SettingValues earlier) {
        Map<String, Object> values = YamlTree.byKey();
        List<Key<?>> keys = new ArrayList<>();
        given.forEach((name, value) -> {
            Key<?> key = declaration(name);
            keys.add(key);
            requireShape(key, value);
            if (values.put(name, asYaml(name, value instanceof Map ? YamlTree.asList(value) : value)) != null) {
                throw new IllegalArgumentException(name + " is given twice, in different letter case");
            }
        });
        for (Key<?> key : keys) {
            if (key.isWildcard() && earlier.get(key) instanceof Map<?, ?> siblings) {
                siblings.forEach(
                        (child, value) -> values.putIfAbsent(key.name().replace("*", child.toString()), value));
            }
        }
        return new Settings(values, Map.of(), IN_WORKING_DIRECTORY, earlier);
    }

    /**
     * Ends a reading. Warnings count as errors, because no Go peer has run with these values.
     *
     * @throws IllegalArgumentException with a line for each error
     */
    public static void requireValid(Settings changes) {
        List<String> errors = new ArrayList<>(changes.faults());
        errors.addAll(changes.warnings());
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
    }

    private static void requireShape(Key<?> key, @Nullable Object value) {
        boolean fits = switch (key.type()) {
            case MAPPINGS -> true;
            case LIST, PATHS -> !(value instanceof Map);
            default -> !(value instanceof Map || value instanceof Collection);
        };
        if (!fits || (value != null && value.getClass().isArray())) {
            throw new IllegalArgumentException(
                    key + " cannot be " + (value instanceof Map ? "a map" : fits ? "an array" : "a list"));
        }
    }

    private static Object asYaml(String name, @Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(name + " is null; an empty text selects the default");
        }
        if (value instanceof Collection<?> items) {
            return items.stream().map(item -> asYaml(name, item)).toList();
        }
        if (value instanceof Map<?, ?> fields) {
            Map<String, Object> mapping = YamlTree.byKey();
            fields.forEach((field, content) -> mapping.put(field.toString(), asYaml(name, content)));
            return mapping;
        }
        return value instanceof Duration duration ? GoDuration.text(duration) : value.toString();
    }
}
