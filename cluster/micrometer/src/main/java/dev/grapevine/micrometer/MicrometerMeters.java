package dev.grapevine.micrometer;

import dev.grapevine.proto.Meters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Reports to a registry of Micrometer, which shows the numbers under its own convention for names. */
public final class MicrometerMeters implements Meters {
    private final MeterRegistry registry;
    /** The registry reads gauges when it likes, and forgets those that nobody else holds. */
    private final Map<List<Object>, AtomicReference<Double>> gauges = new ConcurrentHashMap<>();

    public MicrometerMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public Counter counter(String name, String... labels) {
        return registry.counter(name, labels)::increment;
    }

    @Override
    public Gauge gauge(String name, String... labels) {
        Tags tags = Tags.of(labels);
        return gauges.computeIfAbsent(
                List.of(name, tags),
                unknown -> registry.gauge(name, tags, new AtomicReference<>(0.0), AtomicReference::get))::set;
    }

    @Override
    public Histogram histogram(String name, String... labels) {
        return registry.summary(name, labels)::record;
    }
}
