package dev.grapevine.node.metrics;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Label names and values in turn. */
record Labels(List<String> pairs) {
    /** The value that stands for all those that came after a name had too many. */
    private static final String OTHER = "other";

    private static final Pattern STATSD_SEPARATOR = Pattern.compile("[.|:\\s]");

    Labels {
        pairs = List.copyOf(pairs);
        if (pairs.size() % 2 != 0) {
            throw new IllegalArgumentException("labels are not pairs of name and value: " + pairs);
        }
    }

    boolean includes(Labels others) {
        return Lists.partition(pairs, 2).containsAll(Lists.partition(others.pairs, 2));
    }

    Labels merged() {
        List<String> merged = new ArrayList<>(pairs);
        for (int value = 1; value < merged.size(); value += 2) {
            merged.set(value, OTHER);
        }
        return new Labels(merged);
    }

    /** Returns the values as Fabric appends them to a StatsD name, each after a dot. */
    String statsdSuffix() {
        return Lists.partition(pairs, 2).stream()
                .map(pair -> "." + STATSD_SEPARATOR.matcher(pair.get(1)).replaceAll("_"))
                .collect(Collectors.joining());
    }

    /** Returns the text between the braces of a sample line. The labels are ordered by name, as a Go peer writes them, since scripts search for whole series. */
    String text() {
        return Lists.partition(pairs, 2).stream()
                .sorted(Comparator.comparing(pair -> pair.get(0)))
                .map(pair -> pair.get(0) + "=\"" + escaped(pair.get(1)) + '"')
                .collect(Collectors.joining(","));
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
