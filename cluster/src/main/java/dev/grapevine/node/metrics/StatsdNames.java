package dev.grapevine.node.metrics;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a Prometheus name with labels into Fabric's StatsD name: namespace, subsystem, name and label values, joined by dots. */
final class StatsdNames {
    private static final Pattern WITH_SUBSYSTEM = Pattern.compile(
            "(grpc|gossip)_(server|comm|leader_election|membership|payload_buffer|privdata|state)_(.+)");
    private static final Pattern SEPARATOR = Pattern.compile("[.|:\\s]");

    private StatsdNames() {}

    /** @param labels in Fabric's order, which is the order in which the meters are requested */
    static String of(String prefix, String name, Labels labels) {
        StringBuilder bucket = new StringBuilder(prefix);
        if (!prefix.isEmpty() && !prefix.endsWith(".")) {
            bucket.append('.');
        }
        bucket.append(dotted(name));
        labels.values()
                .forEach(value ->
                        bucket.append('.').append(SEPARATOR.matcher(value).replaceAll("_")));
        return bucket.toString();
    }

    private static String dotted(String name) {
        Matcher parts = WITH_SUBSYSTEM.matcher(name);
        if (parts.matches()) {
            return parts.replaceFirst("$1.$2.$3");
        }
        return name.equals("fabric_version") ? name : name.replaceFirst("_", ".");
    }
}
