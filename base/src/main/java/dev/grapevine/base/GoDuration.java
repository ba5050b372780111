package dev.grapevine.base;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as Go writes them: {@code 300ms}, {@code 1m30s}, {@code 1.5h}. */
public final class GoDuration {
    private static final Pattern PART =
            Pattern.compile("(?=\\.?\\d)(\\d*+)(?:\\.(0*+\\d{0,18})\\d*+)?+(ns|us|µs|μs|ms|s|m|h)");
    private static final Map<String, Long> NANOS = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "μs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);

    private static final BigDecimal SIXTY = BigDecimal.valueOf(60);

    private GoDuration() {}

    /** The duration; empty if the text is not one, is negative, or is longer than Go's 292 years. */
    public static Optional<Duration> parse(String text) {
        if (text.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        Matcher part = PART.matcher(text);
        long nanos = 0;
        int end = text.startsWith("+") ? 1 : 0;
        try {
            do {
                if (!part.region(end, text.length()).lookingAt()) {
                    return Optional.empty();
                }
                nanos = Math.addExact(nanos, nanos(part));
                end = part.end();
            } while (end < text.length());
        } catch (ArithmeticException | NumberFormatException tooLong) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofNanos(nanos));
    }

    /** Go computes the fraction in floating point, and rounds each part down. */
    private static long nanos(Matcher part) {
        long unit = Objects.requireNonNull(NANOS.get(part.group(3)));
        String fraction = Objects.requireNonNullElse(part.group(2), "");
        double fractionNanos = (double) Long.parseLong("0" + fraction) * (unit / Math.pow(10, fraction.length()));
        return Math.addExact(Math.multiplyExact(Long.parseLong("0" + part.group(1)), unit), (long) fractionNanos);
    }

    /** Writes a duration for a log line or a message, in the syntax of the settings and without parts that are zero. */
    public static String text(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
        String sign = duration.isNegative() ? "-" : "";
        if (duration.isZero()) {
            return "0s";
        }
        if (seconds.abs().compareTo(BigDecimal.ONE) < 0) {
            return sign + part(seconds.abs().movePointRight(3), "ms");
        }
        BigDecimal[] minutes = seconds.abs().divideAndRemainder(SIXTY);
        BigDecimal[] hours = minutes[0].divideAndRemainder(SIXTY);
        return sign + part(hours[0], "h") + part(hours[1], "m") + part(minutes[1], "s");
    }

    private static String part(BigDecimal amount, String unit) {
        return amount.signum() == 0 ? "" : amount.stripTrailingZeros().toPlainString() + unit;
    }
}
