package dev.grapevine.node.config;

import dev.grapevine.crypto.yaml.YamlText;
import dev.grapevine.proto.GoDuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Typed values by key, from a file and the environment over it. A wrong value does not end the reading: it is noted, a default
 * stands in for it, and {@link #requireNoFaults} has them all at the end, so that an operator mends a file once.
 */
public final class Settings {
    private static final Logger LOG = LoggerFactory.getLogger(Settings.class);
    private static final Set<String> TRUE = Set.of("true", "t", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "0");

    /** A slip in one of these would have a peer begin with empty ledgers somewhere else. */
    private static final Set<String> STORAGE =
            Set.of("peer.fileSystemPath", "ledger.snapshots.rootDir", "ledger.retention.archiveDir");

    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})\\s*([kmg]?)b?");

    private final Map<String, Object> values;
    private final Map<String, String> environment;
    private final Path source;
    private final Path folder;
    private final List<String> faults = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> asked = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /** @param source the file; relative paths are relative to its folder */
    public Settings(Map<String, Object> values, Map<String, String> environment, Path source) {
        this.values = values;
        this.environment = environment;
        this.source = source;
        this.folder = Objects.requireNonNull(source.toAbsolutePath().normalize().getParent());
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

    public Set<String> keys() {
        return values.keySet();
    }

    /** Notes the keys that not even Fabric knows, with those that were probably meant. */
    private void noteSlips() {
        KeyCatalogue catalogue = KeyCatalogue.load();
        List<String> slips = new ArrayList<>();
        for (String unknown : catalogue.unknown(keys(), environment.keySet())) {
            String meant = catalogue.probable(unknown).orElse("");
            if (STORAGE.contains(meant)) {
                faults.add(unknown + " is not a known key; " + meant
                        + " was probably meant, and without it data would be stored elsewhere");
            } else {
                slips.add(unknown + (meant.isEmpty() ? "" : " (" + meant + "?)"));
            }
        }
        if (!slips.isEmpty()) {
            warnings.add("Unknown configuration keys; check their spelling: " + String.join(", ", slips));
        }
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

    /** Every key that was asked for, whether it is set or not. */
    public Set<String> asked() {
        return asked;
    }

    /** The variables that override values of the file, with their values. */
    public List<String> fromEnvironment() {
        return asked.stream()
                .map(YamlTree::environmentName)
                .filter(variable -> !environment.getOrDefault(variable, "").isEmpty())
                .map(variable -> variable + "=" + shown(variable, environment.getOrDefault(variable, "")))
                .toList();
    }

    private static Object shown(String variable, Object value) {
        return variable.equals(YamlTree.environmentName(BccspReader.PIN)) ? "(hidden)" : value;
    }

    public void fault(String key, Object value, String right) {
        faults.add(key + " is '" + value + "': " + right);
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
            warnings.add(variable + " is empty, so the file's " + key + " applies: '" + shown(variable, value.get())
                    + "'. In Fabric v3 an empty variable overrides the file; unset the variable, or clear the"
                    + " key in the file");
        }
        return value;
    }

    /** Whether the key's variable is set and empty. A few keys take that to switch something off. */
    public boolean isEmptied(String key) {
        return "".equals(environment.get(YamlTree.environmentName(key)));
    }

    /** The keys that the file has below a key, by the rest of their names, with values that variables can override. */
    public Map<String, String> below(String parent) {
        asked.add(parent + ".*");
        String prefix = parent + ".";
        Map<String, String> children = new TreeMap<>();
        values.keySet().stream()
                .filter(key -> key.regionMatches(true, 0, prefix, 0, prefix.length()))
                .forEach(key -> children.put(key.substring(prefix.length()), text(key, "")));
        return children;
    }

    private boolean isOverridden(String key) {
        return !environment.getOrDefault(YamlTree.environmentName(key), "").isEmpty();
    }

    boolean isSet(String key) {
        return raw(key).isPresent();
    }

    private <T> T read(String key, T otherwise, Function<String, Optional<T>> parse, String right) {
        Optional<String> text = raw(key).map(value -> value.toString().strip()).filter(value -> !value.isEmpty());
        if (text.isEmpty()) {
            return otherwise;
        }
        Optional<T> value = parse.apply(text.get());
        if (value.isEmpty()) {
            fault(key, text.get(), right);
        }
        return value.orElse(otherwise);
    }

    public String text(String key, String otherwise) {
        return read(key, otherwise, Optional::of, "");
    }

    /** One of a few words, in whatever letter case it was typed. */
    public String word(String key, String otherwise) {
        return text(key, otherwise).toLowerCase(Locale.ROOT);
    }

    public boolean flag(String key, boolean otherwise) {
        return read(key, otherwise, text -> flag(key, text.toLowerCase(Locale.ROOT)), "it must be true or false");
    }

    /** To Fabric a variable that says yes is false, and so is a file that does, from version 3 on. */
    private Optional<Boolean> flag(String key, String word) {
        if (TRUE.contains(word) || FALSE.contains(word)) {
            return Optional.of(TRUE.contains(word));
        }
        Optional<Boolean> spoken = YamlText.flag(word);
        if (spoken.filter(Boolean::booleanValue).isEmpty()) {
            return spoken;
        }
        if (isOverridden(key)) {
            return Optional.empty();
        }
        warnings.add(key + " is '" + word + "' and counts as true, but Fabric v3 reads it as false. Write true");
        return spoken;
    }

    /** A duration; zero stands for the default, as in Fabric. */
    public Duration duration(String key, Duration otherwise) {
        Duration value = read(
                key,
                otherwise,
                GoDuration::parse,
                "it must be a duration with its unit, such as 300ms, 10s or 1m30s (ns, us, ms, s, m, h)");
        return value.isZero() ? otherwise : value;
    }

    /** A whole number from {@code least} on; where that is above zero, zero stands for the default, as in Fabric. */
    public int number(String key, int otherwise, int least) {
        int value = read(
                key,
                otherwise,
                text -> text.matches("0|[1-9]\\d{0,8}") ? Optional.of(Integer.parseInt(text)) : Optional.empty(),
                "it must be a whole number, such as " + otherwise);
        if (value == 0 && least > 0) {
            return otherwise;
        }
        if (value < least) {
            fault(key, value, "it must be at least " + least);
            return otherwise;
        }
        return value;
    }

    /** How much there may be at once; zero stands for any number, as in Fabric. */
    public int limit(String key, int otherwise) {
        int value = number(key, otherwise, 0);
        return value == 0 ? Integer.MAX_VALUE : value;
    }

    /** A number of bytes, at most 2 GiB - 1. */
    public int size(String key, int otherwise) {
        return read(
                key,
                otherwise,
                Settings::bytes,
                "it must be a number of bytes from 1 up to " + Integer.MAX_VALUE + ", such as " + otherwise
                        + " or 100MB");
    }

    private static Optional<Integer> bytes(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        int shift = "kmg".indexOf(size.group(2)) * 10 + 10;
        double value = Double.parseDouble(size.group(1)) * (size.group(2).isEmpty() ? 1 : 1L << shift);
        return value >= 1 && value <= Integer.MAX_VALUE ? Optional.of((int) value) : Optional.empty();
    }

    /** Several words: a YAML list, or text in which spaces or commas stand between them, in brackets or not. */
    public List<String> list(String key) {
        Object value = raw(key).orElse("");
        if (value instanceof List<?> items) {
            return items.stream()
                    .filter(Objects::nonNull)
                    .map(String::valueOf)
                    .filter(item -> !item.isBlank())
                    .toList();
        }
        String text = value.toString().strip();
        String inner = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        return Arrays.stream(inner.split("[\\s,]+"))
                .filter(item -> !item.isEmpty())
                .map(item -> item.replaceAll("^[\"']|[\"']$", ""))
                .toList();
    }

    /** A path, absolute or relative to the file's folder; empty if not set. */
    public Optional<Path> path(String key) {
        String text = text(key, "");
        return text.isEmpty() ? Optional.empty() : Optional.of(resolve(text));
    }

    public Path resolve(String path) {
        try {
            return folder.resolve(path).normalize();
        } catch (InvalidPathException e) {
            faults.add("'" + path + "' is not a valid path: " + e.getReason()
                    + ". Non-ASCII characters need a UTF-8 locale, such as LC_ALL=C.UTF-8");
            return folder;
        }
    }

    /** The path of a file that must be there; a fault and a path that leads nowhere if it is not. */
    Path existingFile(String key) {
        Optional<Path> path = path(key);
        if (path.isEmpty()) {
            faults.add(key + " is not set: it must name a file");
        }
        path.ifPresent(file -> requireFile(key, file));
        return path.orElse(folder);
    }

    void requireFile(String key, Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            fault(key, file, "it must be a readable file");
        }
    }

    /** Reads keys whose faults must not stop a peer, which may never need them. Each fault becomes a warning. */
    public <T> T leniently(Supplier<T> reading) {
        int earlier = faults.size();
        T value = reading.get();
        List<String> found = faults.subList(earlier, faults.size());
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
