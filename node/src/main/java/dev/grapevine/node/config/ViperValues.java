package dev.grapevine.node.config;

import dev.grapevine.base.GoDuration;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads scalars as Viper does for a Go peer. YAML has given a type to a value of the file, whereas a variable is a string, so the two differ. An
 * empty result means that Viper cannot convert the value, and silently returns zero.
 *
 * <p>Numbers for Docker may have an exponent in a variable too. A single builder, address override or entry of
 * {@code KeyIds} outside a list is read as a list of one.
 */
final class ViperValues {
    /** An integer literal of Go: a sign, then hexadecimal, octal, binary or decimal digits. */
    private static final Pattern INTEGER =
            Pattern.compile("([+-]?)(?:0x(\\p{XDigit}+)|0o?([0-7]+)|0b([01]+)|(0|[1-9]\\d*))");

    private static final int[] RADIX_OF_GROUP = {0, 0, 16, 8, 2, 10};
    private static final Pattern FLOAT = Pattern.compile("[+-]?(\\.\\d+|\\d+(\\.\\d*)?)(e[+-]?\\d+)?");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})\\s*([kmg]?)b?");

    private ViperValues() {}

    static Optional<Long> number(String text, boolean inFile) {
        String digits = text.toLowerCase(Locale.ROOT).replaceAll("(?<=[0-9a-fox])_(?=[0-9a-f])", "");
        Matcher integer = INTEGER.matcher(digits.replaceFirst("\\.0+$", ""));
        for (int group = 2; integer.matches() && group < RADIX_OF_GROUP.length; group++) {
            if (integer.group(group) != null) {
                BigInteger value = new BigInteger(integer.group(1) + integer.group(group), RADIX_OF_GROUP[group]);
                if (value.bitLength() < Long.SIZE) {
                    return Optional.of(value.longValue());
                }
            }
        }
        return inFile && FLOAT.matcher(digits).matches()
                ? Optional.of((long) Double.parseDouble(digits))
                : Optional.empty();
    }

    /** A number without a unit counts nanoseconds. A negative duration with a unit is not read. */
    static Optional<Duration> duration(String text, boolean inFile) {
        return GoDuration.parse(text)
                .or(() -> inFile
                        ? number(text, true).map(Duration::ofNanos)
                        : Optional.of(text + "ns")
                                .filter(unused -> !hasUnit(text))
                                .flatMap(GoDuration::parse));
    }

    static boolean hasUnit(String duration) {
        return duration.matches(".*[nsuµmh].*");
    }

    /** Unlike Viper, this accepts any letter case. */
    static Optional<Boolean> flag(String text, boolean inFile) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> Optional.of(true);
            case "false", "f", "0" -> Optional.of(false);
            default -> inFile ? number(text, true).map(value -> value != 0) : Optional.empty();
        };
    }

    /** Unlike a Go peer, this also accepts a unit, as in {@code 100MB}, and a leading zero does not make a size octal. */
    static Optional<Long> size(String text, boolean inFile) {
        return bytesWithUnit(text).or(() -> number(text, inFile)).filter(value -> value >= 0);
    }

    private static Optional<Long> bytesWithUnit(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        int shift = size.group(2).isEmpty() ? 0 : "kmg".indexOf(size.group(2)) * 10 + 10;
        return Optional.of((long) Math.scalb(Double.parseDouble(size.group(1)), shift));
    }
}
