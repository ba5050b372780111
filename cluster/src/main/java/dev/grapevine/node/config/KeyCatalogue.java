package dev.grapevine.node.config;

import dev.grapevine.crypto.yaml.ProbableKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Every key of Fabric's {@code core.yaml}, and what becomes of it here. */
public record KeyCatalogue(List<Key> entries) {
    private static final String VARIABLE = "CORE_";

    public KeyCatalogue {
        entries = List.copyOf(entries);
    }

    /** What becomes of a key. */
    public enum Treatment {
        /** The key has the effect that it has in Fabric. */
        SAME,
        /** It does something else than in Fabric; the description says what. */
        DIFFERENT,
        /** Fabric has no such key. */
        ADDED,
        /** It has no effect, because it belongs to a part this peer does not have, or is without one in Fabric too. */
        IGNORED
    }

    /**
     * One key, or all below it where the name ends in {@code .*}.
     *
     * @param byDefault what applies if the key is not set: a value in backticks, or a description
     * @param what it does, or why nothing
     */
    public record Key(String name, Treatment treatment, String byDefault, String what) {
        /** @param variable of the environment, in whose form all keys are compared */
        private boolean covers(String variable) {
            String own = YamlTree.environmentName(name);
            return own.endsWith("_*") ? variable.startsWith(own.substring(0, own.length() - 1)) : own.equals(variable);
        }
    }

    public static KeyCatalogue load() {
        try (InputStream stream = Objects.requireNonNull(KeyCatalogue.class.getResourceAsStream("keys.txt"));
                BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            return new KeyCatalogue(lines.lines()
                    .filter(line -> !line.isBlank())
                    .map(KeyCatalogue::entry)
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException("the catalogue of keys is part of this library", e);
        }
    }

    private static Key entry(String line) {
        String[] parts = line.split("\\s*\\|\\s*", 4);
        return new Key(
                parts[0].strip(), Treatment.valueOf(parts[1].toUpperCase(Locale.ROOT)), parts[2], parts[3].strip());
    }

    /** Of what is set in a file or by variables, the keys that have no effect. */
    public List<String> ignored(Set<String> keys, Set<String> variables) {
        return Stream.concat(keys.stream().map(YamlTree::environmentName), variables.stream())
                .flatMap(variable -> find(variable).stream())
                .filter(key -> key.treatment() == Treatment.IGNORED)
                .map(Key::name)
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /** Of what is set in a file or by variables, what not even Fabric knows. */
    public List<String> unknown(Set<String> keys, Set<String> variables) {
        return Stream.concat(
                        keys.stream()
                                .filter(key ->
                                        find(YamlTree.environmentName(key)).isEmpty()),
                        variables.stream()
                                .filter(variable -> variable.startsWith(VARIABLE))
                                .filter(variable -> find(variable).isEmpty()))
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /** The key that was probably meant by one that is unknown, given as a key or as a variable. */
    Optional<String> probable(String unknown) {
        String key = unknown.startsWith(VARIABLE)
                ? unknown.substring(VARIABLE.length()).replace('_', '.')
                : unknown;
        return ProbableKey.of(key, entries.stream().map(Key::name).toList());
    }

    /** Whether Fabric lacks this key. */
    boolean isAdded(String key) {
        return entries.stream()
                .anyMatch(known ->
                        known.treatment() == Treatment.ADDED && known.name().equalsIgnoreCase(key));
    }

    private Optional<Key> find(String variable) {
        return entries.stream().filter(key -> key.covers(variable)).findFirst();
    }
}
