package dev.grapevine.laboratory.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Collectors;

/** Prints the figures of a benchmark. */
public final class FigureText {
    private FigureText() {}

    /** One line for each figure. */
    public static String text(JsonNode figures) {
        return figures.properties().stream()
                .map(figure -> String.format("%-38s %s", figure.getKey(), plain(figure.getValue())))
                .collect(Collectors.joining("\n"));
    }

    private static String plain(JsonNode value) {
        return value.toString().replaceAll("[{}\"]", "").replace(":", " ").replace(",", "  ");
    }
}
