package dev.grapevine.node.metrics;

import dev.grapevine.proto.metrics.Metric;
import dev.grapevine.proto.metrics.MetricCatalogue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All meters of one name. */
final class Family {
    /** More series than this of one name are merged into one whose labels are all {@code other}. */
    static final int MAX_SERIES = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(Family.class);

    /** A series with the text of its labels, which every scrape repeats. */
    private record Labelled(String labels, Series meter) {}

    private final String name;
    private final String type;
    private final Metric<?> metric;
    private final String help;
    private final Map<Labels, Labelled> series = new LinkedHashMap<>();
    private boolean full;

    Family(String name, Metric.Kind<?> kind) {
        this.name = name;
        this.type = kind.name();
        this.metric = MetricCatalogue.describe(name, kind);
        this.help = metric.help();
    }

    synchronized Series series(Metric.Kind<?> wanted, Function<Metric<?>, ? extends Series> make, String... labels) {
        if (!wanted.name().equals(type)) {
            throw new IllegalArgumentException(name + " is a " + type + ", not a " + wanted.name());
        }
        Labels key = new Labels(List.of(labels));
        Labelled known = series.get(key);
        if (known == null) {
            known = series.computeIfAbsent(bounded(key), absent -> new Labelled(absent.text(), make.apply(metric)));
        }
        return known.meter();
    }

    private Labels bounded(Labels key) {
        if (series.size() < MAX_SERIES) {
            return key;
        }
        if (!full) {
            full = true;
            LOG.warn(
                    "Metric has reached its limit of series; further ones are counted as 'other': metric={}"
                            + " limit={}",
                    name,
                    MAX_SERIES);
        }
        return key.merged();
    }

    synchronized void remove(Labels wanted) {
        series.keySet().removeIf(labels -> labels.includes(wanted));
    }

    synchronized void write(StringBuilder text) {
        text.append("# HELP ").append(name).append(' ').append(help).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        series.values().forEach(each -> each.meter().write(text, name, each.labels()));
    }

    /** Reports the StatsD lines of the interval since the last call. */
    void drain(String prefix, Consumer<String> lines) {
        all().forEach((labels, each) -> {
            String bucket = prefix + metric.statsdName() + labels.statsdSuffix();
            each.meter().drain(sample -> lines.accept(bucket + ":" + sample + "\n"));
        });
    }

    private synchronized Map<Labels, Labelled> all() {
        return new LinkedHashMap<>(series);
    }
}
