package dev.grapevine.laboratory.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the figures of a benchmark. */
public final class FigureText {
    private FigureText() {}

    public static void print(Output output, Map<String, ?> figures) {
        JsonNode json = Json.of(figures);
        output.print(json, text(json));
    }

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
