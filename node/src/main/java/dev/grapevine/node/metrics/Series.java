package dev.grapevine.node.metrics;

import dev.grapevine.proto.Meters;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One meter: a name with one set of label values. */
interface Series {
    /** Writes its lines, with the labels as {@link Labels#text} has them. */
    void write(StringBuilder text, String name, String labels);

    /** Reports the interval since the last call in StatsD's notation, without the name. Only one thread may call this. */
    void drain(Consumer<String> samples);

    private static String sample(double value, String kind) {
        return String.format(Locale.ROOT, "%f|%s", value, kind);
    }

    private static void writeLine(StringBuilder text, String name, String labels, double value) {
        text.append(name);
        if (!labels.isEmpty()) {
            text.append('{').append(labels).append('}');
        }
        writeNumber(text.append(' '), value);
        text.append('\n');
    }

    private static void writeNumber(StringBuilder text, double value) {
        if (Double.isInfinite(value)) {
            text.append(value > 0 ? "+Inf" : "-Inf");
        } else if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            text.append((long) value);
        } else {
            text.append(value);
        }
    }

    /** Something that only grows. */
    final class Counter implements Series, Meters.Counter {
        private final LongAdder value = new LongAdder();
        private long drained;

        @Override
        public void add(long amount) {
            value.add(amount);
        }

        @Override
        public void write(StringBuilder text, String name, String labels) {
            writeLine(text, name, labels, value.doubleValue());
        }

        @Override
        public void drain(Consumer<String> samples) {
            long total = value.sum();
            if (total != drained) {
                samples.accept(sample((double) (total - drained), "c"));
            }
            drained = total;
        }
    }

    /** Something that goes up and down. */
    final class Gauge implements Series, Meters.Gauge {
        private volatile double value;
        private volatile @Nullable DoubleSupplier source;

        @Override
        public void set(double newest) {
            value = newest;
            source = null;
        }

        @Override
        public void follow(DoubleSupplier newest) {
            source = newest;
        }

        private double current() {
            DoubleSupplier followed = source;
            return followed == null ? value : followed.getAsDouble();
        }

        @Override
        public void write(StringBuilder text, String name, String labels) {
            writeLine(text, name, labels, current());
        }

        @Override
        public void drain(Consumer<String> samples) {
            double current = current();
            // StatsD would take a negative number for a decrement.
            if (current >= 0 && Double.isFinite(current)) {
                samples.accept(sample(current, "g"));
            }
        }
    }

    /** A distribution over fixed buckets. */
    final class Histogram implements Series, Meters.Histogram {
        private final double[] bounds;
        private final LongAdder[] buckets;
        private final DoubleAdder sum = new DoubleAdder();
        private final BooleanSupplier drained;
        private final Reservoir observations = new Reservoir();

        /** @param drained whether somebody calls {@link #drain}, so that single observations must be stored */
        Histogram(List<Double> finiteBounds, BooleanSupplier drained) {
            this.bounds = Stream.concat(finiteBounds.stream(), Stream.of(Double.POSITIVE_INFINITY))
                    .mapToDouble(Double::doubleValue)
                    .toArray();
            this.buckets = Stream.generate(LongAdder::new).limit(bounds.length).toArray(LongAdder[]::new);
            this.drained = drained;
        }

        @Override
        public void observe(double value) {
            int bucket = 0;
            while (value > bounds[bucket]) {
                bucket++;
            }
            buckets[bucket].increment();
            sum.add(value);
            if (drained.getAsBoolean()) {
                observations.add(value);
            }
        }

        /** Fabric calls its observations milliseconds and sends seconds, and dashboards are made for that. */
        @Override
        public void drain(Consumer<String> samples) {
            Reservoir.Sample interval = observations.take();
            String kind = interval.rate() < 1 ? String.format(Locale.ROOT, "ms|@%f", interval.rate()) : "ms";
            interval.values().forEach(value -> samples.accept(sample(value, kind)));
        }

        @Override
        public void write(StringBuilder text, String name, String labels) {
            long count = 0;
            for (int bucket = 0; bucket < buckets.length; bucket++) {
                count += buckets[bucket].sum();
                text.append(name).append("_bucket{").append(labels).append(labels.isEmpty() ? "" : ",");
                writeNumber(text.append("le=\""), bounds[bucket]);
                text.append("\"} ").append(count).append('\n');
            }
            writeLine(text, name + "_sum", labels, sum.sum());
            // From the buckets, so that the count and the last bucket agree whatever is observed meanwhile.
            writeLine(text, name + "_count", labels, (double) count);
        }
    }
}
