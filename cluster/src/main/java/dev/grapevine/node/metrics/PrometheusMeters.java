package dev.grapevine.node.metrics;

import dev.grapevine.proto.Meters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Meters that Prometheus can scrape, and that a {@link StatsdReporter} can send. */
public final class PrometheusMeters implements Meters {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Map<String, Family> families = new ConcurrentHashMap<>();
    private final List<Runnable> beforeScrape = new CopyOnWriteArrayList<>();
    private volatile boolean drained;

    /** @throws IllegalArgumentException if the name stands for another kind of meter, or the labels are not pairs */
    @Override
    public Counter counter(String name, String... labels) {
        return series(name, "counter", Series.Counter::new, Series.Counter.class, labels);
    }

    /** @throws IllegalArgumentException if the name stands for another kind of meter, or the labels are not pairs */
    @Override
    public Gauge gauge(String name, String... labels) {
        return series(name, "gauge", Series.Gauge::new, Series.Gauge.class, labels);
    }

    /** @throws IllegalArgumentException if the name stands for another kind of meter, or the labels are not pairs */
    @Override
    public Histogram histogram(String name, String... labels) {
        return series(
                name, "histogram", () -> new Series.Histogram(name, () -> drained), Series.Histogram.class, labels);
    }

    /** A counter whose total somebody else keeps, such as the operating system. */
    Gauge total(String name, String... labels) {
        return series(name, "counter", Series.Gauge::new, Series.Gauge.class, labels);
    }

    private <S extends Series> S series(String name, String type, Supplier<S> make, Class<S> kind, String... labels) {
        Family family = families.computeIfAbsent(name, unknown -> new Family(name, type));
        return kind.cast(family.series(type, make, labels));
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
        new TreeMap<>(families)
                .forEach((name, family) -> family.all().forEach((labels, series) -> {
                    String bucket = StatsdNames.of(prefix, name, labels);
                    series.drain(sample -> lines.add(bucket + ":" + sample + "\n"));
                }));
        return lines;
    }
}
