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
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Typed values by key, from a file and the environment over it. A wrong value does not end the reading: it is noted, a default
 * stands in for it, and {@link #requireNoFaults} has them all at the end, so that an operator mends a file once.
 */
public final class Settings {
    private static final Logger LOG = LoggerFactory.getLogger(Settings.class);
    private static final KeyCatalogue CATALOGUE = KeyCatalogue.load();

    /** Larger counts are as good as unlimited, and twice this one still fits an {@code int}. */
    private static final int LARGEST_COUNT = 1_000_000_000;

    /** No duration of Fabric's sample file is shorter. A smaller number without a unit was not meant as nanoseconds. */
    private static final Duration SHORTEST_WITHOUT_UNIT = Duration.ofMillis(10);

    private static final Pattern TLS_SWITCH = Pattern.compile("(peer|operations)\\.tls\\.\\w+");

    /** Viper reads 0100 as 64, and 10.000 as 10. */
    private static final Pattern SMALLER_THAN_IT_LOOKS = Pattern.compile("0+[1-7][0-7]+|\\d*\\.(?!0$)\\d+");

    /** A slip in one of these would have a peer begin with empty ledgers somewhere else. */
    private static final Set<String> STORAGE =
            Set.of("peer.fileSystemPath", "ledger.snapshots.rootDir", "ledger.retention.archiveDir");

    private final Map<String, Object> values;
    private final Map<String, String> environment;
    private final Path source;
    private final Path folder;
    private final List<String> faults = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> asked = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private boolean standsIn;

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

    /** Lets an unreadable value switch TLS off, with a warning, because the Go peer that is replaced ran that way. */
    public void standInForGoPeer() {
        standsIn = true;
    }

    public Set<String> keys() {
        return values.keySet();
    }

    /** Notes the keys that not even Fabric knows, with those that were probably meant. */
    private void noteSlips() {
        List<String> slips = new ArrayList<>();
        for (String unknown : CATALOGUE.unknown(keys(), environment.keySet())) {
            String meant = CATALOGUE.probable(unknown).orElse("");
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

    /**
     * Notes an invalid value with which a Go peer starts. That is a warning, but a fault if Fabric lacks the key or if TLS would be switched off.
     *
     * @param instead what applies, such as "the default"
     */
    public void tolerate(String key, Object value, String right, Object instead) {
        boolean protects = TLS_SWITCH.matcher(key).matches();
        if (CATALOGUE.isAdded(key) || (protects && !standsIn)) {
            fault(key, value, right);
        } else {
            warnings.add(key + " is '" + value + "': " + right + ". Using " + instead + " instead"
                    + (protects ? ", as a Go peer does, so THIS PROTECTION IS OFF" : ""));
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
        return !stripped(key).isEmpty();
    }

    private String stripped(String key) {
        return raw(key).map(value -> value.toString().strip()).orElse("");
    }

    public String text(String key, String otherwise) {
        String text = stripped(key);
        if (text.matches("\".*\"|'.*'")) {
            warnings.add(key + " has quotes that are part of its value, as on a Go peer. Remove them");
        }
        return text.isEmpty() ? otherwise : text;
    }

    /** One of a few words, in whatever letter case it was typed. */
    public String word(String key, String otherwise) {
        return text(key, otherwise).toLowerCase(Locale.ROOT);
    }

    /** A boolean; what cannot be read is false, as in Fabric. */
    public boolean flag(String key, boolean otherwise) {
        String text = stripped(key);
        return text.isEmpty()
                ? otherwise
                : ViperValues.flag(text, !isOverridden(key)).orElseGet(() -> oddFlag(key, text));
    }

    /** To Fabric a variable that says yes is false, and so is a file that does, from version 3 on. */
    private boolean oddFlag(String key, String text) {
        Optional<Boolean> spoken = YamlText.flag(text);
        if (spoken.orElse(false) && !isOverridden(key)) {
            warnings.add(key + " is '" + text + "' and counts as true, but Fabric v3 reads it as false. Write true");
            return true;
        }
        if (spoken.orElse(true)) {
            tolerate(key, text, "it must be true or false", false);
        }
        return false;
    }

    /** A duration; zero and what cannot be read stand for the default, as in Fabric. */
    public Duration duration(String key, Duration otherwise) {
        String text = stripped(key);
        Optional<Duration> value = ViperValues.duration(text, !isOverridden(key));
        if (text.isEmpty() || value.filter(Duration::isZero).isPresent()) {
            return otherwise;
        }
        if (value.isPresent() && (ViperValues.hasUnit(text) || value.get().compareTo(SHORTEST_WITHOUT_UNIT) >= 0)) {
            return value.get();
        }
        String right = "it must be a positive duration with its unit, such as 300ms, 10s or 1m30s"
                + (value.isPresent() ? "; a number without a unit counts nanoseconds" : "");
        tolerate(key, text, right, GoDuration.text(otherwise));
        return otherwise;
    }

    /** A whole number from {@code least} on. What cannot be read is zero, as in Fabric, and zero stands for the default if it is too small. */
    public int number(String key, int otherwise, int least) {
        return number(key, otherwise, least, "0");
    }

    /** @param zero what a warning calls the result 0 */
    private int number(String key, int otherwise, int least, String zero) {
        String text = stripped(key);
        if (text.isEmpty()) {
            return otherwise;
        }
        Optional<Long> read = ViperValues.number(text, !isOverridden(key));
        long value = read.orElse(0L);
        int used = value < least ? otherwise : (int) Math.min(value, LARGEST_COUNT);
        String shown = used == 0 ? zero : Integer.toString(used);
        if (read.isEmpty()) {
            tolerate(key, text, "it must be a whole number, such as " + otherwise, shown);
        } else if (SMALLER_THAN_IT_LOOKS.matcher(text).matches()) {
            tolerate(key, text, "it must be a whole number without a point or a leading zero", shown);
        } else if (value < least && value != 0) {
            tolerate(key, text, "it must be at least " + least, shown);
        }
        return used;
    }

    /** A number of the file in any of YAML's notations; empty if the text is none. */
    public static Optional<Long> wholeNumber(String text) {
        return ViperValues.number(text, true);
    }

    /** How much there may be at once; zero stands for any number, as in Fabric. */
    public int limit(String key, int otherwise) {
        int value = number(key, otherwise, 0, "no limit");
        return value == 0 ? Integer.MAX_VALUE : value;
    }

    /** A number of bytes, of which at most 2 GiB - 1 apply; zero stands for the default, as in Fabric. */
    public int size(String key, int otherwise) {
        String text = stripped(key);
        Optional<Long> bytes = ViperValues.size(text, !isOverridden(key));
        if (bytes.isEmpty() && !text.isEmpty()) {
            tolerate(key, text, "it must be a number of bytes, such as " + otherwise + " or 100MB", otherwise);
        }
        return bytes.filter(value -> value > 0)
                .map(value -> (int) Math.min(value, Integer.MAX_VALUE))
                .orElse(otherwise);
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
                .map(item -> item.replaceAll("^[\"']|[\"']$", ""))
                .filter(item -> !item.isEmpty())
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
