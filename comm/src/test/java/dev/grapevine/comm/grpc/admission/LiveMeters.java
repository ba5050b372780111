package dev.grapevine.comm.grpc.admission;

import dev.grapevine.proto.Meters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;

/** Reads a gauge's function whenever a test asks, and keeps each observation of a histogram. */
final class LiveMeters implements Meters {
    final List<Double> observed = new CopyOnWriteArrayList<>();

    private final Map<String, DoubleSupplier> gauges = new ConcurrentHashMap<>();

    double value(String gauge) {
        return Objects.requireNonNull(gauges.get(gauge), gauge).getAsDouble();
    }

    @Override
    public Counter counter(String name, String... labels) {
        return NONE.counter(name, labels);
    }

    @Override
    public Gauge gauge(String name, String... labels) {
        return new Gauge() {
            @Override
            public void set(double value) {
                follow(() -> value);
            }

            @Override
            public void follow(DoubleSupplier value) {
                gauges.put(name, value);
            }
        };
    }

    @Override
    public Histogram histogram(String name, String... labels) {
        return observed::add;
    }
}
