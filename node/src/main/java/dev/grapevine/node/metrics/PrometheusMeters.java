package dev.grapevine.node.metrics;

import dev.grapevine.proto.Meters;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.metrics.Metric;
import dev.grapevine.proto.metrics.Metric.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Collects metrics for the operations endpoint, which serves them to Prometheus. */
@PublicApi
public final class PrometheusMeters implements Meters {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Map<String, Family> families = new ConcurrentHashMap<>();
    private final List<Runnable> beforeScrape = new CopyOnWriteArrayList<>();
    private volatile boolean drained;

    /** @throws IllegalArgumentException if the name stands for another kind of meter, or the labels are not pairs */
    @Override
    public Counter counter(String name, String... labels) {
        return series(name, Kind.COUNTER, metric -> new Series.Counter(), Series.Counter.class, labels);
    }

    /** @throws IllegalArgumentException if the name stands for another kind of meter, or the labels are not pairs */
    @Override
    public Gauge gauge(String name, String... labels) {
        return series(name, Kind.GAUGE, metric -> new Series.Gauge(), Series.Gauge.class, labels);
    }

    /** @throws IllegalArgumentException if the name stands for another kind of meter, or the labels are not pairs */
    @Override
    public Histogram histogram(String name, String... labels) {
        return series(
                name,
                Kind.HISTOGRAM,
                metric -> new Series.Histogram(metric.buckets(), () -> drained),
                Series.Histogram.class,
                labels);
    }

    /** @throws IllegalArgumentException if the labels are not pairs */
    @Override
    public void remove(String... labels) {
        Labels wanted = new Labels(List.of(labels));
        families.values().forEach(family -> family.remove(wanted));
    }

    /** A counter whose total somebody else keeps, such as the operating system. */
    Gauge total(Metric<Counter> counter) {
        return series(counter.name(), Kind.COUNTER, metric -> new Series.Gauge(), Series.Gauge.class);
    }

    private <S extends Series> S series(
            String name, Kind<?> kind, Function<Metric<?>, S> make, Class<S> type, String... labels) {
        Family family = families.computeIfAbsent(name, unknown -> new Family(name, kind));
        return type.cast(family.series(kind, make, labels));
    }

    /** Has {@code update} run at the start of each scrape, for gauges that nothing else keeps up to date. */
    public void beforeScrape(Runnable update) {
        beforeScrape.add(update);
    }

    /** Everything there is, in Prometheus' text format. */
    public String scrape() {
        beforeScrape.forEach(Runnable::run);
        StringBuilder text = new StringBuilder();
        new TreeMap<>(families).values().forEach(family -> family.write(text));
        return text.toString();
    }

    /** Has the histograms store their single observations from now on, for {@link #drain}. */
    void keepObservations() {
        drained = true;
    }

    /** Returns the StatsD lines of the interval since the last call. No lock is held while they are formatted. */
    List<String> drain(String prefix) {
        beforeScrape.forEach(Runnable::run);
        List<String> lines = new ArrayList<>();
        String start = prefix.isEmpty() || prefix.endsWith(".") ? prefix : prefix + ".";
        new TreeMap<>(families).values().forEach(family -> family.drain(start, lines::add));
        return lines;
    }
}
