package dev.grapevine.node.config;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.yaml.YamlText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Converts raw values to their declared types, and reports invalid ones to the settings. */
record ValueParser(Settings settings) {
    /** Twice this count still fits an {@code int}. {@link Integer#MAX_VALUE}, which asks for the most there is, selects it too. */
    private static final int LARGEST_COUNT = 1_000_000_000;

    /** No duration of Fabric's sample file is shorter. A smaller number without a unit was not meant as nanoseconds. */
    private static final Duration SHORTEST_WITHOUT_UNIT = Duration.ofMillis(10);

    /** Gossip multiplies its times by up to 100, and counts them in nanoseconds, which reach 292 years. */
    private static final Duration LONGEST_IN_GOSSIP = Duration.ofDays(365);

    /** Viper reads 0100 as 64, and 10.000 as 10. */
    private static final Pattern SMALLER_THAN_IT_LOOKS = Pattern.compile("0+[1-7][0-7]+|\\d*\\.(?!0$)\\d+");

    private static final Set<Key.Type> MAY_BE_LISTS = Set.of(Key.Type.LIST, Key.Type.PATHS, Key.Type.MAPPINGS);

    /** Returns nothing if the key is unset or empty. */
    Optional<Object> parse(Key<?> key) {
        String name = key.name();
        if (key.type() != Key.Type.CHILDREN && isUnset(key)) {
            return Optional.empty();
        }
        Object byDefault = key.defaultAmong(settings);
        return Optional.of(
                switch (key.type()) {
                    case TEXT -> settings.text(name, "");
                    case WORD -> word(key, (String) byDefault);
                    case FLAG -> flag(name, (Boolean) byDefault);
                    case DURATION -> withinBounds(name, duration(name, (Duration) byDefault));
                    case COUNT -> withinBounds(key, number(name, (Integer) byDefault, key.minimum()));
                    case LIMIT -> limit(name, (Integer) byDefault);
                    case SIZE -> withinBounds(key, size(name, (Integer) byDefault));
                    case NUMBER -> signedNumber(name);
                    case LIST -> list(name);
                    case PATH -> path(name).orElseThrow();
                    case OPTIONAL_PATH -> path(name);
                    case PATHS -> list(name).stream().map(settings::resolve).toList();
                    case CHILDREN -> children(name);
                    case MAPPINGS -> settings.raw(name).orElseThrow();
                    case VERBATIM -> settings.raw(name).orElseThrow().toString();
                });
    }

    private boolean isUnset(Key<?> key) {
        if (key.is(Key.Trait.CLEARABLE) && settings.isEmptied(key.name())) {
            return true;
        }
        Optional<Object> value = settings.raw(key.name());
        if (key.type() == Key.Type.VERBATIM) {
            return value.isEmpty();
        }
        if (value.orElse("") instanceof List<?> list && !MAY_BE_LISTS.contains(key.type())) {
            String right = "it must be a single value, not a list";
            if (key.equals(PeerKeys.LISTEN_ADDRESS)) {
                // The default would open every interface, and a Go peer does not start either.
                settings.fault(key, list, right);
            } else {
                settings.tolerate(key.name(), list, right, "the default");
            }
            return true;
        }
        return settings.stripped(key.name()).isEmpty();
    }

    /** Fabric has no such bounds, so the nearest one applies. */
    private int withinBounds(Key<?> key, int value) {
        int nearest = Math.max(key.minimum(), Math.min(value, key.maximum()));
        if (nearest != value) {
            String range = key.maximum() == Integer.MAX_VALUE
                    ? "at least " + key.minimum()
                    : "from " + key.minimum() + " to " + key.maximum();
            settings.tolerate(key.name(), value, "it must be " + range, nearest);
        }
        return nearest;
    }

    private Duration withinBounds(String key, Duration value) {
        if (!key.startsWith("peer.gossip.") || value.compareTo(LONGEST_IN_GOSSIP) <= 0) {
            return value;
        }
        String longest = GoDuration.text(LONGEST_IN_GOSSIP);
        settings.tolerate(key, GoDuration.text(value), "it must be at most " + longest, longest);
        return LONGEST_IN_GOSSIP;
    }

    /** Viper converts all names to lower case. */
    private Map<String, String> children(String wildcard) {
        Map<String, String> children = new TreeMap<>();
        settings.below(wildcard.substring(0, wildcard.lastIndexOf('.')))
                .forEach((name, text) -> children.put(name.toLowerCase(Locale.ROOT), text));
        return Collections.unmodifiableMap(children);
    }

    private String word(Key<?> key, String otherwise) {
        String word = settings.text(key.name(), otherwise).toLowerCase(Locale.ROOT);
        List<String> choices = key.choices();
        if (choices.isEmpty() || choices.contains(word)) {
            return word;
        }
        int last = choices.size() - 1;
        String right = "it must be " + String.join(", ", choices.subList(0, last)) + " or " + choices.get(last);
        settings.tolerate(key.name(), word, right, otherwise);
        return otherwise;
    }

    /** Helm writes large numbers with an exponent, which a Go peer accepts. */
    private long signedNumber(String key) {
        String text = settings.text(key, "");
        Optional<Long> number = ViperValues.number(text, true);
        if (number.isEmpty()) {
            settings.tolerate(key, text, "it must be a whole number without a unit", 0);
        }
        return number.orElse(0L);
    }

    /** A boolean; what cannot be read is false, as in Fabric. */
    boolean flag(String key, boolean otherwise) {
        String text = settings.stripped(key);
        return text.isEmpty()
                ? otherwise
                : ViperValues.flag(text, !settings.isOverridden(key)).orElseGet(() -> oddFlag(key, text));
    }

    /** To Fabric a variable that says yes is false, and so is a file that does, from version 3 on. A value that is meant as false does no harm. */
    private boolean oddFlag(String key, String text) {
        Optional<Boolean> spoken = YamlText.flag(text);
        if (spoken.orElse(false) && !settings.isOverridden(key)) {
            settings.warn(key + " is '" + text + "' and counts as true, but Fabric v3 reads it as false. Write true");
            return true;
        }
        if (spoken.orElse(!text.matches("(?i)[\"']false[\"']"))) {
            settings.tolerate(key, text, "it must be true or false", false);
        }
        return false;
    }

    /** A duration; zero and what cannot be read stand for the default, as in Fabric. */
    Duration duration(String key, Duration otherwise) {
        String text = settings.stripped(key);
        Optional<Duration> value = ViperValues.duration(text, !settings.isOverridden(key));
        if (text.isEmpty() || value.filter(Duration::isZero).isPresent()) {
            return otherwise;
        }
        if (value.isPresent() && (ViperValues.hasUnit(text) || value.get().compareTo(SHORTEST_WITHOUT_UNIT) >= 0)) {
            return value.get();
        }
        String right = "it must be a positive duration with its unit, such as 300ms, 10s or 1m30s"
                + (value.isPresent() ? "; a number without a unit counts nanoseconds" : "");
        settings.tolerate(key, text, right, GoDuration.text(otherwise));
        return otherwise;
    }

    /** An unreadable number is zero, as in Fabric. A number below {@code least} selects the default. */
    int number(String key, int otherwise, int least) {
        return number(key, otherwise, least, "0");
    }

    /** @param zero what a warning calls the result 0 */
    private int number(String key, int otherwise, int least, String zero) {
        String text = settings.stripped(key);
        if (text.isEmpty()) {
            return otherwise;
        }
        Optional<Long> read = ViperValues.number(text, !settings.isOverridden(key));
        long value = read.orElse(0L);
        int used = value < least ? otherwise : (int) Math.min(value, LARGEST_COUNT);
        String shown = used == 0 ? zero : Integer.toString(used);
        if (read.isEmpty()) {
            settings.tolerate(key, text, "it must be a whole number, such as " + otherwise, shown);
        } else if (SMALLER_THAN_IT_LOOKS.matcher(text).matches()) {
            settings.tolerate(key, text, "it must be a whole number without a point or a leading zero", shown);
        } else if (value > LARGEST_COUNT && value != Integer.MAX_VALUE) {
            settings.tolerate(key, text, "it must be at most " + LARGEST_COUNT, shown);
        } else if (value < least && value != 0) {
            settings.tolerate(key, text, "it must be at least " + least, shown);
        }
        return used;
    }

    /** How much there may be at once; zero stands for any number, as in Fabric. */
    int limit(String key, int otherwise) {
        int value = number(key, otherwise, 0, "no limit");
        return value == 0 ? Integer.MAX_VALUE : value;
    }

    /** A number of bytes, of which at most 2 GiB - 1 apply; zero stands for the default, as in Fabric. */
    int size(String key, int otherwise) {
        String text = settings.stripped(key);
        Optional<Long> bytes = ViperValues.size(text, !settings.isOverridden(key));
        if (bytes.isEmpty() && !text.isEmpty()) {
            settings.tolerate(key, text, "it must be a number of bytes, such as " + otherwise + " or 100MB", otherwise);
        }
        if (bytes.orElse(0L) > Integer.MAX_VALUE) {
            settings.tolerate(key, text, "it must be less than 2GB", Integer.MAX_VALUE);
        }
        return bytes.filter(value -> value > 0)
                .map(value -> (int) Math.min(value, Integer.MAX_VALUE))
                .orElse(otherwise);
    }

    /** Several words: a YAML list, or text in which spaces or commas stand between them, in brackets or not. */
    List<String> list(String key) {
        Object value = settings.raw(key).orElse("");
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

    /** A path, absolute or relative to the file's directory; empty if not set. */
    Optional<Path> path(String key) {
        String text = settings.text(key, "");
        return text.isEmpty() ? Optional.empty() : Optional.of(settings.resolve(text));
    }
}
