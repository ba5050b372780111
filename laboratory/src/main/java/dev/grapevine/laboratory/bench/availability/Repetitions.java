package dev.grapevine.laboratory.bench.availability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Combines the figures of an event's runs. */
final class Repetitions {
    private static final Comparator<Number> BY_VALUE = Comparator.comparingDouble(Number::doubleValue);

    private Repetitions() {}

    /** Returns the first run's figures. Several runs add {@code runs}, and the {@code range} of each number over the runs that have it. */
    static Map<String, Object> figures(List<Map<String, Object>> runs) {
        Map<String, Object> figures = new LinkedHashMap<>(runs.get(0));
        if (runs.size() > 1) {
            figures.put("range", ranges(runs));
            figures.put("runs", List.copyOf(runs));
        }
        return figures;
    }

    private static Map<String, List<Number>> ranges(List<Map<String, Object>> runs) {
        Map<String, List<Number>> numbers = new LinkedHashMap<>();
        for (Map<String, Object> run : runs) {
            run.forEach((key, value) -> {
                if (value instanceof Number number) {
                    numbers.computeIfAbsent(key, missing -> new ArrayList<>()).add(number);
                }
            });
        }
        numbers.replaceAll((key, all) -> List.of(Collections.min(all, BY_VALUE), Collections.max(all, BY_VALUE)));
        return numbers;
    }
}
