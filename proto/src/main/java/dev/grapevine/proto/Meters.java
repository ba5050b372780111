package dev.grapevine.proto;

import dev.grapevine.proto.api.PublicApi;
import java.util.function.DoubleSupplier;

/**
 * Receives the metrics of a peer or cluster member. Implement it to connect a monitoring system.
 *
 * <p>Metrics have Prometheus names, such as {@code gossip_state_height}. Labels are passed as alternating names and
 * values, such as {@code "channel", "lab"}. Calls with the same name and labels must report to the same series.
 *
 * <p>An implementation and its meters must be thread-safe. They must not block, because the event loop calls them.
 */
@PublicApi
public interface Meters {
    /** A total that only increases. */
    @FunctionalInterface
    interface Counter {
        /** Adds an amount, which must not be negative. */
        void add(long amount);

        /** Adds one. */
        default void increment() {
            add(1);
        }
    }

    /** A value that can increase and decrease. */
    @FunctionalInterface
    interface Gauge {
        /** Replaces the current value. */
        void set(double value);

        /**
         * Lets a function supply the value until the next call of either method. An implementation should call the function whenever the gauge
         * is read, and may do so on any thread. By default, the function is called once.
         */
        default void follow(DoubleSupplier value) {
            set(value.getAsDouble());
        }
    }

    /** A distribution of observed values. Durations are in seconds. */
    @FunctionalInterface
    interface Histogram {
        /** Records one observation. */
        void observe(double value);
    }

    /** Returns the counter with this name and these labels, and creates it if necessary. */
    Counter counter(String name, String... labels);

    /** Returns the gauge with this name and these labels, and creates it if necessary. */
    Gauge gauge(String name, String... labels);

    /** Returns the histogram with this name and these labels, and creates it if necessary. */
    Histogram histogram(String name, String... labels);

    /**
     * Removes every series that has all of these labels, because its subject has ended, such as a channel that the peer has left. The meters
     * of those series then report to nothing, and a later lookup begins a new series. By default, the series stay.
     */
    default void remove(String... labels) {}

    /** Discards all metrics. */
    Meters NONE = new Meters() {
        @Override
        public Counter counter(String name, String... labels) {
            return amount -> {};
        }

        @Override
        public Gauge gauge(String name, String... labels) {
            return value -> {};
        }

        @Override
        public Histogram histogram(String name, String... labels) {
            return value -> {};
        }
    };
}
