package dev.grapevine.node.config;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.ValueSource;
import dev.grapevine.crypto.pem.TlsPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reading of a configuration: either a file with the environment over it, or {@linkplain KeyChanges changes} to
 * earlier values. An invalid value does not end the reading. A default stands in for it, and {@link #requireNoFaults}
 * reports all errors together, so that an operator fixes a file once.
 */
public final class Settings implements ValueSource {
    private static final Logger LOG = LoggerFactory.getLogger(Settings.class);
    private static final List<Key<?>> ALL = KeyCatalogue.KEYS.stream()
            .filter(key -> key.treatment() != Key.Treatment.IGNORED)
            .toList();

    private final Map<String, Object> values;
    private final Map<String, String> environment;
    private final SettingValues earlier;
    private final Map<Key<?>, Optional<?>> parsed = new HashMap<>();
    private final Path source;
    private final Path directory;
    private final List<String> faults = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> asked = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private List<Map.Entry<String, Object>> discarded = List.of();
    private boolean isFile;

    /** @param source the file; relative paths are relative to its directory */
    public Settings(Map<String, Object> values, Map<String, String> environment, Path source) {
        this(values, environment, source, SettingValues.DEFAULTS);
        isFile = true;
    }

    public Settings(YamlTree.Contents file, Map<String, String> environment, Path source) {
        this(file.values(), environment, source);
        discarded = file.discarded();
    }

    /** Reads only the given keys. The others keep their earlier values. */
    Settings(Map<String, Object> values, Map<String, String> environment, Path source, SettingValues earlier) {
        this.earlier = earlier;
        this.values = values;
        this.environment = environment;
        this.source = source;
        this.directory =
                Objects.requireNonNull(source.toAbsolutePath().normalize().getParent());
    }

    /**
     * Reads a {@code core.yaml}.
     *
     * @param environment {@code CORE_…} variables that go before it
     * @throws ConfigurationException if it is no YAML mapping
     */
    public static Settings read(Path file, Map<String, String> environment) throws IOException, ConfigurationException {
        return new Settings(YamlTree.read(file), environment, file);
    }

    /** Returns the configuration file of a directory, which need not exist. Fabric also finds a {@code core.yml}. */
    public static Path fileIn(Path directory) {
        Path usual = directory.resolve("core.yaml");
        Path other = directory.resolve("core.yml");
        return !Files.isRegularFile(usual) && Files.isRegularFile(other) ? other : usual;
    }

    @Override
    @SuppressWarnings("unchecked") // The parser returns the declared type.
    public <T> Optional<T> find(Key<T> key) {
        Optional<?> value = parsed.get(key);
        if (value == null) {
            value = isFile || isGiven(key) ? parse(key) : earlier.find(key);
            parsed.put(key, value);
        }
        return (Optional<T>) value;
    }

    /** Returns whether a key is left out. An empty text counts as a value in a file, but not in a change. */
    boolean omits(Key<?> key) {
        return isFile ? raw(key.name()).isEmpty() : find(key).isEmpty();
    }

    private boolean isGiven(Key<?> key) {
        return keys().stream().anyMatch(name -> KeyCatalogue.find(name).equals(Optional.of(key)));
    }

    private Optional<Object> parse(Key<?> key) {
        if (isFile && !key.condition().map(this::get).orElse(true)) {
            // The value is kept for an application that enables the feature, but its errors are discarded.
            return new Settings(values, environment, source).parser().parse(key);
        }
        Optional<Object> value =
                isFile && key.is(Key.Trait.LENIENT) ? leniently(() -> parser().parse(key)) : parser().parse(key);
        return checked(
                () -> {
                    value.ifPresent(key::checkBounds);
                    return value;
                },
                Optional::empty);
    }

    ValueParser parser() {
        return new ValueParser(this);
    }

    /** Puts a usable value in the place of one that was read, or unsets the key. */
    public <T> void replace(Key<T> key, Optional<T> usable) {
        parsed.put(key, usable);
    }

    /** Reads all keys. */
    public SettingValues values() {
        return SettingValues.DEFAULTS.withAll(ALL, this);
    }

    public Set<String> keys() {
        return values.keySet();
    }

    /** Notes the keys that not even Fabric knows, with those that were probably meant. */
    private void noteSlips() {
        List<String> unknown = KeyCatalogue.unknown(keys(), environment.keySet());
        List<String> slips = new ArrayList<>();
        for (String slip : unknown) {
            if (!refusesSlip(slip)) {
                slips.add(slip
                        + KeyCatalogue.probable(slip)
                                .map(meant -> " (" + meant + "?)")
                                .orElse(""));
            }
        }
        KeyCatalogue.ignoredByWildcard(keys(), environment.keySet()).forEach(this::refusesSlip);
        if (!slips.isEmpty()) {
            warnings.add("Unknown configuration keys; check their spelling: " + String.join(", ", slips));
        }
    }

    /**
     * Notes a fault if a key resembles only keys that protect or keep data. A slip is harmless if it has the value that
     * applies anyway.
     */
    private boolean refusesSlip(String slip) {
        String given = String.valueOf(environment.containsKey(slip) ? environment.get(slip) : values.get(slip))
                .strip();
        List<Key<?>> meant = KeyCatalogue.probableKeys(slip);
        boolean isRefused = !given.isEmpty()
                && meant.stream().allMatch(key -> key.is(Key.Trait.PROTECTION))
                && meant.stream().anyMatch(key -> !applies(key, given));
        if (isRefused) {
            faults.add(
                    slip + " is not a known key; " + KeyCatalogue.probable(slip).orElseThrow()
                            + " was probably meant, which protects or keeps data. Correct the key, or remove it");
        }
        return isRefused;
    }

    /** Notes a value that the file has in vain. That is a fault if the value would have protected or kept data. */
    private void noteDiscarded(String name, Object value) {
        // A field of a list's entry belongs to the list's key.
        String parent = name.replaceFirst("\\.[^.]*$", "");
        String owner = values.get(parent) instanceof List ? parent : name;
        Key<?> key = KeyCatalogue.find(owner).orElse(null);
        if (key == null || key.treatment() == Key.Treatment.IGNORED || isOverridden(owner)) {
            return;
        }
        boolean isLoss = key.is(Key.Trait.PROTECTION)
                && Stream.of("false", key.defaultText().orElse("")).noneMatch(value.toString()::equalsIgnoreCase);
        (isLoss ? faults : warnings)
                .add(name + " has the value '" + shown(owner, value) + "' without effect, because the file repeats this"
                        + " key or one above it, or has a second document. Write each key once");
    }

    private boolean applies(Key<?> key, String value) {
        return stripped(key.name()).equals(value) || String.valueOf(get(key)).equalsIgnoreCase(value);
    }

    /** What the log says once the reading has ended: values that can be used and are probably not meant so. */
    public List<String> warnings() {
        return warnings.stream().distinct().toList();
    }

    public void warn(String warning) {
        warnings.add(warning);
    }

    /** Ends the reading of a file, and returns its faults. */
    public List<String> faults() {
        noteSlips();
        discarded.forEach(entry -> noteDiscarded(entry.getKey(), entry.getValue()));
        return faults.stream().distinct().toList();
    }

    /**
     * Ends the reading of a file.
     *
     * @throws ConfigurationException if there are faults, with all of them
     */
    public void requireNoFaults() throws ConfigurationException {
        List<String> found = faults();
        warnings().forEach(LOG::warn);
        if (!found.isEmpty()) {
            throw new ConfigurationException(source.toString(), found);
        }
    }

    /** The variables that override values of the file, with their values. */
    public List<String> fromEnvironment() {
        return asked.stream()
                .filter(this::isOverridden)
                .map(key -> YamlTree.environmentName(key) + "=" + shown(key, variable(key)))
                .toList();
    }

    private static Object shown(String key, Object value) {
        return KeyCatalogue.has(key, Key.Trait.SECRET) ? "(hidden)" : value;
    }

    public void fault(Key<?> key, Object value, String right) {
        fault(key.name(), value, right);
    }

    private void fault(String key, Object value, String right) {
        faults.add(key + " is '" + value + "': " + right);
    }

    /**
     * Notes an invalid value with which a Go peer starts. That is a warning, but a fault if Fabric lacks the key, if
     * the key protects or keeps data, or if an application has set the value.
     *
     * @param instead what applies, such as "the default"
     */
    void tolerate(String key, Object value, String right, Object instead) {
        boolean protects = KeyCatalogue.has(key, Key.Trait.PROTECTION);
        boolean added = KeyCatalogue.find(key)
                .filter(known -> known.treatment() == Key.Treatment.ADDED)
                .isPresent();
        if (added || !isFile || protects) {
            fault(key, value, right);
        } else {
            warnings.add(key + " is '" + value + "': " + right + ". Using " + instead + " instead");
        }
    }

    /** The raw value; an environment variable that is empty counts as not set, as in Fabric up to version 2. */
    public Optional<Object> raw(String key) {
        asked.add(key);
        String variable = YamlTree.environmentName(key);
        Optional<Object> value = Optional.ofNullable(values.get(key));
        if (isOverridden(key)) {
            return Optional.of(Objects.requireNonNull(environment.get(variable)));
        }
        if (environment.containsKey(variable) && value.isPresent()) {
            warnings.add(variable + " is empty, so the file's " + key + " applies: '" + shown(key, value.get())
                    + "'. In Fabric v3 an empty variable overrides the file; unset the variable, or clear the"
                    + " key in the file");
        }
        return value;
    }

    /** Whether the key's variable is set and empty. A few keys take that to switch something off. */
    boolean isEmptied(String key) {
        return "".equals(environment.get(YamlTree.environmentName(key)));
    }

    /** The keys that the file has below a key, by the rest of their names, with values that variables can override. */
    public Map<String, String> below(String parent) {
        String prefix = parent + ".";
        Map<String, String> children = new TreeMap<>();
        values.keySet().stream()
                .filter(key -> key.regionMatches(true, 0, prefix, 0, prefix.length()))
                .forEach(key -> children.put(key.substring(prefix.length()), text(key, "")));
        return children;
    }

    boolean isOverridden(String key) {
        return !variable(key).isEmpty();
    }

    private String variable(String key) {
        return environment.getOrDefault(YamlTree.environmentName(key), "");
    }

    String stripped(String key) {
        return raw(key).map(value -> value.toString().strip()).orElse("");
    }

    /** Reads a text by its name. Declared keys are read with {@link #get}. */
    public String text(String key, String otherwise) {
        String text = stripped(key);
        if (text.matches("\".*\"|'.*'")) {
            warnings.add(key + " has quotes that are part of its value, as on a Go peer. Remove them");
        }
        return text.isEmpty() ? otherwise : text;
    }

    public Path resolve(String path) {
        try {
            return directory.resolve(path).normalize();
        } catch (InvalidPathException e) {
            faults.add("'" + path + "' is not a valid path: " + e.getReason()
                    + ". Non-ASCII characters need a UTF-8 locale, such as LC_ALL=C.UTF-8");
            return directory;
        }
    }

    /** The path of a file that must be there; a fault and a path that leads nowhere if it is not. */
    Path existingFile(Key<Optional<Path>> key) {
        Optional<Path> path = get(key);
        if (path.isEmpty()) {
            faults.add(key + " is not set: it must name a file");
        }
        path.ifPresent(file -> requireFile(key, file));
        return path.orElse(directory);
    }

    void requireFile(Key<?> key, Path file) {
        if (!Files.isReadable(file) || (Files.isDirectory(file) && !new TlsPath(file).isEnrolled())) {
            fault(key, file, "it must be a readable file");
        }
    }

    /** Reads keys whose faults must not stop a peer, which may never need them. Each fault becomes a warning. */
    <T> T leniently(Supplier<T> reading) {
        int before = faults.size();
        T value = reading.get();
        List<String> found = faults.subList(before, faults.size());
        found.forEach(fault -> warnings.add("Ignoring an invalid configuration value: " + fault));
        found.clear();
        return value;
    }

    /** Builds a value that checks itself; an objection of the value becomes a fault. */
    public <T> T checked(Supplier<T> build, Supplier<T> standIn) {
        try {
            return build.get();
        } catch (IllegalArgumentException e) {
            faults.add(String.valueOf(e.getMessage()));
            return standIn.get();
        }
    }
}
