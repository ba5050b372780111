package dev.grapevine.base;

import java.io.Serial;
import java.util.LinkedHashMap;
import java.util.Map;

/** A map that forgets its eldest entry when there are too many. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    @Serial
    private static final long serialVersionUID = 1;

    private final int capacity;

    private BoundedMap(int capacity, boolean byUse) {
        super(16, 0.75f, byUse);
        this.capacity = capacity;
    }

    /** A map in which the eldest entry is the one that was put first. */
    public static <K, V> BoundedMap<K, V> ofLastPut(int capacity) {
        return new BoundedMap<>(capacity, false);
    }

    /** A map in which the eldest entry is the one that nobody has put or asked for the longest. */
    public static <K, V> BoundedMap<K, V> ofLastUsed(int capacity) {
        return new BoundedMap<>(capacity, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > capacity;
    }
}
