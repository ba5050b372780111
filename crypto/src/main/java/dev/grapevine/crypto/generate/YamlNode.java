package dev.grapevine.crypto.generate;

import dev.grapevine.base.yaml.ProbableKey;
import dev.grapevine.base.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in a YAML file, and where it stands, so that complaints name the key.
 *
 * @param path the way from the file to this mapping ("crypto-config.yaml.PeerOrgs[0].Template")
 */
record YamlNode(Map<String, Object> values, String path) {
    /** More of one kind would be a slip of the pen, and take hours and gigabytes. */
    private static final int MOST = 10_000;

    static YamlNode of(@Nullable Object parsed, String path) {
        if (parsed == null) {
            return new YamlNode(Map.of(), path);
        }
        if (parsed instanceof Map<?, ?> map) {
            Map<String, Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            map.forEach((key, value) -> {
                if (value != null) {
                    values.put(String.valueOf(key), value);
                }
            });
            return new YamlNode(values, path);
        }
        throw new IllegalArgumentException(path + " must be a mapping of keys to values");
    }

    /**
     * Refuses keys that are none where another was probably meant, since the rest is too late to mend once keys are made.
     *
     * @param known all keys of the file's kind, with dots between their parts
     * @param place of this mapping among them: "Template.", or nothing at the top
     */
    YamlNode demandKeys(List<String> known, String place) {
        for (String key : values.keySet()) {
            if (known.stream().noneMatch((place + key)::equalsIgnoreCase)) {
                ProbableKey.of(place + key, known).ifPresent(meant -> {
                    throw new IllegalArgumentException(
                            path + "." + key + " is not a known key; " + meant + " was probably meant");
                });
            }
        }
        return this;
    }

    YamlNode child(String key) {
        return of(values.get(key), path + "." + key);
    }

    List<YamlNode> list(String key) {
        List<YamlNode> nodes = new ArrayList<>();
        for (Object element : elements(key)) {
            nodes.add(of(element, path + "." + key + "[" + nodes.size() + "]"));
        }
        return nodes;
    }

    List<String> texts(String key) {
        return elements(key).stream().map(String::valueOf).toList();
    }

    private List<?> elements(String key) {
        Object value = values.get(key);
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw new IllegalArgumentException(path + "." + key + " must be a list");
    }

    String text(String key, String otherwise) {
        String value = String.valueOf(values.getOrDefault(key, "")).strip();
        return value.isEmpty() ? otherwise : value;
    }

    String required(String key) {
        String value = text(key, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(path + "." + key + " is missing");
        }
        return value;
    }

    boolean flag(String key) {
        String value = text(key, "false");
        return YamlText.flag(value)
                .orElseThrow(() -> new IllegalArgumentException(
                        path + "." + key + " is '" + value + "'; it must be true or false"));
    }

    int count(String key) {
        String value = text(key, "0");
        if (value.matches("\\d{1,5}") && Integer.parseInt(value) <= MOST) {
            return Integer.parseInt(value);
        }
        throw new IllegalArgumentException(
                path + "." + key + " is '" + value + "'; it must be a number from 0 to " + MOST);
    }
}
