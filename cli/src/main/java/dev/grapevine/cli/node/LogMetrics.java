package dev.grapevine.cli.node;

import static dev.grapevine.proto.metrics.ProcessMetrics.LOGGING_ENTRIES_CHECKED;
import static dev.grapevine.proto.metrics.ProcessMetrics.LOGGING_ENTRIES_WRITTEN;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.grapevine.proto.Meters;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/** Counts log entries as Fabric's {@code logging_*} metrics. As in Fabric, an entry below the level of every logger is not even checked. */
final class LogMetrics extends TurboFilter {
    private final Meters meters;
    private final Supplier<Level> lowest;

    LogMetrics(Meters meters, Supplier<Level> lowest) {
        this.meters = meters;
        this.lowest = lowest;
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        // A call without a format only asks whether the level is enabled.
        if (format != null && level.isGreaterOrEqual(lowest.get())) {
            String name = level == Level.TRACE ? "payload" : level.toString().toLowerCase(Locale.ROOT);
            LOGGING_ENTRIES_CHECKED.in(meters, name).increment();
            if (level.isGreaterOrEqual(logger.getEffectiveLevel())) {
                LOGGING_ENTRIES_WRITTEN.in(meters, name).increment();
            }
        }
        return FilterReply.NEUTRAL;
    }
}
