package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the metrics that one class declares, which form one section of the reference.
 *
 * <p>A declaration begins with the StatsD name, such as {@code gossip.state.height}. As in Fabric, the Prometheus name
 * has underscores in place of the dots.
 */
public final class MetricSection {
    private final String title;
    private final List<Metric<?>> metrics = new ArrayList<>();

    MetricSection(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    public List<Metric<?>> metrics() {
        return List.copyOf(metrics);
    }

    Builder<Meters.Counter> counter(String statsdName) {
        return new Builder<>(Metric.Kind.COUNTER, statsdName);
    }

    Builder<Meters.Gauge> gauge(String statsdName) {
        return new Builder<>(Metric.Kind.GAUGE, statsdName);
    }

    Builder<Meters.Histogram> histogram(String statsdName) {
        return new Builder<>(Metric.Kind.HISTOGRAM, statsdName);
    }

    /** A declaration that {@link #describedAs} completes. */
    final class Builder<M> {
        private final Metric.Kind<M> kind;
        private final String statsdName;
        private List<String> labels = List.of();
        private List<Double> buckets = Metric.DEFAULT_BUCKETS;
        private boolean alsoInFabric;

        private Builder(Metric.Kind<M> kind, String statsdName) {
            this.kind = kind;
            this.statsdName = statsdName;
        }

        Builder<M> labels(String... names) {
            labels = List.of(names);
            return this;
        }

        Builder<M> buckets(List<Double> bounds) {
            buckets = bounds;
            return this;
        }

        Builder<M> alsoInFabric() {
            alsoInFabric = true;
            return this;
        }

        Metric<M> describedAs(String description) {
            String name = statsdName.replace('.', '_');
            Metric<M> metric = new Metric<>(kind, name, statsdName, labels, buckets, alsoInFabric, description);
            metrics.add(metric);
            return metric;
        }
    }
}
