package dev.grapevine.proto.metrics;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists all declared metrics. */
public final class MetricCatalogue {
    public static final List<MetricSection> SECTIONS = List.of(
            GossipMetrics.SECTION,
            BlockMetrics.SECTION,
            LedgerMetrics.SECTION,
            PrivateDataMetrics.SECTION,
            ChaincodeMetrics.SECTION,
            GrpcMetrics.SECTION,
            ProcessMetrics.SECTION);

    private static final Map<String, Metric<?>> BY_NAME = SECTIONS.stream()
            .flatMap(section -> section.metrics().stream())
            .collect(Collectors.toUnmodifiableMap(Metric::name, metric -> metric));

    private MetricCatalogue() {}

    /** Returns the declaration with this name. For an application's own metric, it derives one from the name. */
    public static Metric<?> describe(String name, Metric.Kind<?> kind) {
        Metric<?> declared = BY_NAME.get(name);
        if (declared != null) {
            return declared;
        }
        String description = name.replace('_', ' ') + ".";
        return new Metric<>(
                kind, name, name.replaceFirst("_", "."), List.of(), Metric.DEFAULT_BUCKETS, false, description);
    }
}
