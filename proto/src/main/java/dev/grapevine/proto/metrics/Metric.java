package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters;
import java.util.List;

/**
 * The declaration of a metric. Code reports it through {@link #in}, which takes one value for each label. That method
 * has an overload for each number of labels, so that it allocates no more than a direct call of {@link Meters}.
 *
 * @param <M> the type of its meters
 * @param name the Prometheus name
 * @param statsdName the StatsD name, without the prefix and the label values
 * @param labels the label names, in the order in which StatsD names contain their values
 * @param buckets the finite upper bounds of a histogram's buckets
 * @param alsoInFabric whether a Go peer reports the metric too
 * @param description the text of the manual, in Markdown
 */
public record Metric<M>(
        Kind<M> kind,
        String name,
        String statsdName,
        List<String> labels,
        List<Double> buckets,
        boolean alsoInFabric,
        String description) {
    /** Prometheus' default buckets, which most of Fabric's histograms use. */
    static final List<Double> DEFAULT_BUCKETS = List.of(.005, .01, .025, .05, .1, .25, .5, 1.0, 2.5, 5.0, 10.0);

    /** A Prometheus metric type, with the method of {@link Meters} that returns its meters. */
    public record Kind<M>(String name, Lookup<M> lookup) {
        public static final Kind<Meters.Counter> COUNTER = new Kind<>("counter", Meters::counter);
        public static final Kind<Meters.Gauge> GAUGE = new Kind<>("gauge", Meters::gauge);
        public static final Kind<Meters.Histogram> HISTOGRAM = new Kind<>("histogram", Meters::histogram);
    }

    /** One of the three methods of {@link Meters}. */
    @FunctionalInterface
    interface Lookup<M> {
        M meter(Meters meters, String name, String... labels);
    }

    /** Returns the Prometheus help text, which is the first sentence of the description without its markup. */
    public String help() {
        String plain = description.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replace("`", "");
        int end = plain.indexOf(". ");
        return end < 0 ? plain : plain.substring(0, end + 1);
    }

    public M in(Meters meters) {
        requireLabels(0);
        return kind.lookup().meter(meters, name);
    }

    public M in(Meters meters, String first) {
        requireLabels(1);
        return kind.lookup().meter(meters, name, labels.get(0), first);
    }

    public M in(Meters meters, String first, String second) {
        requireLabels(2);
        return kind.lookup().meter(meters, name, labels.get(0), first, labels.get(1), second);
    }

    public M in(Meters meters, String first, String second, String third) {
        requireLabels(3);
        return kind.lookup().meter(meters, name, labels.get(0), first, labels.get(1), second, labels.get(2), third);
    }

    public M in(Meters meters, String first, String second, String third, String fourth) {
        requireLabels(4);
        return kind.lookup()
                .meter(
                        meters,
                        name,
                        labels.get(0),
                        first,
                        labels.get(1),
                        second,
                        labels.get(2),
                        third,
                        labels.get(3),
                        fourth);
    }

    private void requireLabels(int count) {
        if (count != labels.size()) {
            throw new IllegalArgumentException(name + " has the labels " + labels + ", but got " + count + " values");
        }
    }
}
