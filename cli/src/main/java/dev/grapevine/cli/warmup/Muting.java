package dev.grapevine.cli.warmup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Drops the log entries of one thread and of the node threads that descend from it. A library's shared thread also serves the real peer, whoever
 * has started it, so it is never muted and mutes no thread that it starts.
 */
final class Muting extends TurboFilter {
    private static final InheritableThreadLocal<Boolean> DESCENDS = new InheritableThreadLocal<>() {
        @Override
        protected Boolean initialValue() {
            return false;
        }

        @Override
        protected Boolean childValue(Boolean parent) {
            return parent && isOfNode(Thread.currentThread());
        }
    };

    static {
        // It comes first, so that the log's metrics do not count the dropped entries.
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList().add(0, new Muting());
    }

    private Muting() {}

    /** Adds the filter to the log, without muting any thread. */
    static void install() {
        // The static initialiser has done it.
    }

    /** Mutes the current thread, whose name must begin with {@code grapevine-}. */
    static void begin() {
        DESCENDS.set(true);
    }

    /** Lets the current thread log again. Its descendants stay muted. */
    static void end() {
        DESCENDS.remove();
    }

    private static boolean isOfNode(Thread thread) {
        return thread.getName().startsWith("grapevine-") || thread.getName().startsWith("ledger-");
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        return DESCENDS.get() && isOfNode(Thread.currentThread()) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
