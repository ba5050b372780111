package dev.grapevine.base.cache;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Limits the values of a metric's label that others can make up, because a series is kept for ever. This class is safe from any thread. */
public final class LabelLimit {
    static final int MAX_VALUES = 500;
    static final int MAX_LENGTH = 250;

    private final Set<List<String>> known = ConcurrentHashMap.newKeySet();

    /** Returns the label for a value in a channel. Values that are too long or too many share the label {@code (other)}. */
    public String label(String channel, String value) {
        List<String> series = List.of(channel, value);
        if (known.size() < MAX_VALUES && value.length() <= MAX_LENGTH) {
            known.add(series);
        }
        return known.contains(series) ? value : "(other)";
    }
}
