package dev.grapevine.proto;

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
            Pattern.compile("(\\d{1,19}(?:\\.\\d{0,18})?|\\.\\d{1,18})(ns|us|µs|μs|ms|s|m|h)");
    private static final Map<String, Long> NANOS = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "μs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);

    private static final int LONGEST_TEXT = 100;
    private static final BigDecimal SIXTY = BigDecimal.valueOf(60);

    private GoDuration() {}

    /** The duration; empty if the text is not one, is negative, or is longer than Go's 292 years. */
    public static Optional<Duration> parse(String text) {
        if (text.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        int begin = text.startsWith("+") ? 1 : 0;
        int end = begin;
        while (end < Math.min(text.length(), LONGEST_TEXT) && part.find(end) && part.start() == end) {
            nanos = nanos.add(new BigDecimal(part.group(1))
                    .multiply(BigDecimal.valueOf(Objects.requireNonNull(NANOS.get(part.group(2))))));
            end = part.end();
        }
        boolean whole = end == text.length() && end > begin;
        return whole && nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0
                ? Optional.of(Duration.ofNanos(nanos.longValue()))
                : Optional.empty();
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
