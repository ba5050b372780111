package dev.grapevine.simulation.bench;

import dev.grapevine.simulation.Distribution;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The figures of a benchmark, in the order in which they were put together. */
final class Figures {
    private final Map<String, Object> values = new LinkedHashMap<>();

    /** @param value a number, a text, a {@link Distribution} or figures again */
    Figures with(String name, Object value) {
        values.put(name, value instanceof Figures parts ? parts.values() : value);
        return this;
    }

    Figures withAll(Figures others) {
        values.putAll(others.values);
        return this;
    }

    /** By name: numbers, texts, {@link Distribution}s and maps of the same. */
    Map<String, Object> values() {
        return Collections.unmodifiableMap(values);
    }
}
