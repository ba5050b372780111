package dev.grapevine.micrometer;

import dev.grapevine.proto.Meters;
import dev.grapevine.proto.api.PublicApi;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;

/**
 * Reports metrics to a Micrometer registry. The registry applies its own naming convention, so the exported names may
 * differ from Fabric's. Histograms become distribution summaries.
 */
@PublicApi
public final class MicrometerMeters implements Meters {
    /** A registry refers only to the first value holder of a gauge, and only weakly, so all instances share the holders. */
    private static final Map<MeterRegistry, Map<List<Object>, Holder>> GAUGES =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final MeterRegistry registry;
    private final Map<List<Object>, Holder> gauges;

    /** Each instance registers its gauges once, because the application may have cleared the registry. */
    private final Set<Holder> registered = ConcurrentHashMap.newKeySet();

    /** The labels as they were given, which the registry's filters may have changed in the ID. */
    private final Map<Meter.Id, Tags> own = new ConcurrentHashMap<>();

    /** Creates meters that report to the registry. The caller remains responsible for closing the registry. */
    public MicrometerMeters(MeterRegistry registry) {
        this.registry = registry;
        this.gauges = GAUGES.computeIfAbsent(registry, first -> new ConcurrentHashMap<>());
    }

    @Override
    public Counter counter(String name, String... labels) {
        return owned(registry.counter(name, labels), labels)::increment;
    }

    @Override
    public Gauge gauge(String name, String... labels) {
        Tags tags = Tags.of(labels);
        Holder holder = gauges.computeIfAbsent(List.of(name, tags), unknown -> new Holder());
        if (registered.add(holder)) {
            owned(
                    io.micrometer.core.instrument.Gauge.builder(name, holder, Holder::read)
                            .tags(tags)
                            .register(registry),
                    labels);
        }
        return holder;
    }

    @Override
    public Histogram histogram(String name, String... labels) {
        return owned(registry.summary(name, labels), labels)::record;
    }

    private <M extends Meter> M owned(M meter, String... labels) {
        own.computeIfAbsent(meter.getId(), first -> Tags.of(labels));
        return meter;
    }

    /** Removes only the meters that this object has registered, and none of the application's. */
    @Override
    public void remove(String... labels) {
        List<Tag> wanted = Tags.of(labels).stream().toList();
        Predicate<Object> matches = tags -> ((Tags) tags).stream().toList().containsAll(wanted);
        own.forEach((id, tags) -> {
            if (matches.test(tags) && own.remove(id, tags)) {
                registry.remove(id);
            }
        });
        gauges.forEach((key, holder) -> {
            if (matches.test(key.get(1)) && registered.remove(holder)) {
                gauges.remove(key, holder);
            }
        });
    }

    private static final class Holder implements Gauge {
        private volatile DoubleSupplier source = () -> 0;

        @Override
        public void set(double value) {
            source = () -> value;
        }

        @Override
        public void follow(DoubleSupplier value) {
            source = value;
        }

        double read() {
            return source.getAsDouble();
        }
    }
}
