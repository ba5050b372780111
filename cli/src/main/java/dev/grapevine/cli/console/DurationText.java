package dev.grapevine.cli.console;

import com.google.common.primitives.Ints;
import dev.grapevine.base.GoDuration;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads every option of the type {@link Duration}: a Go duration such as {@code 1m30s}, or a number of seconds. */
public final class DurationText implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        // Fifteen digits of seconds still fit a long as milliseconds.
        if (text.matches("[+-]?\\d{1,15}")) {
            return Duration.ofSeconds(Long.parseLong(text));
        }
        return GoDuration.parse(text)
                .orElseThrow(() -> new TypeConversionException("'" + text
                        + "' is neither a duration such as 500ms, 30s or 1h30m, nor a whole number of seconds"));
    }

    /** Rounds up to milliseconds for a request, in which 0 may mean that there is no limit. */
    public static long millis(Duration duration) {
        return duration.toMillis() + (duration.toNanosPart() % 1_000_000 == 0 ? 0 : 1);
    }

    /** Rounds up to seconds for a request. */
    public static int seconds(Duration duration) {
        return Ints.saturatedCast(duration.toSeconds() + (duration.toNanosPart() == 0 ? 0 : 1));
    }
}
