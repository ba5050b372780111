package dev.grapevine.micrometer;

import dev.grapevine.proto.Meters;
import dev.grapevine.proto.api.PublicApi;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Reports metrics to a Micrometer registry. The registry applies its own naming convention, so the exported names may
 * differ from Fabric's. Histograms become distribution summaries.
 */
@PublicApi
public final class MicrometerMeters implements Meters {
    private final MeterRegistry registry;
    /** Keeps the values of gauges reachable, because the registry refers to them only weakly. */
    private final Map<List<Object>, AtomicReference<Double>> gauges = new ConcurrentHashMap<>();

    /** Creates meters that report to the registry. The caller remains responsible for closing the registry. */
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
