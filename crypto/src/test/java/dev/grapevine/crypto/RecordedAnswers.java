package dev.grapevine.crypto;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The answers of each release to recorded inputs. An input has those of v3.1.5 and v2.5.16, and a file of changes has those of later releases. */
public final class RecordedAnswers {
    private final Map<String, JsonNode> changes = new HashMap<>();

    public RecordedAnswers(String directory) throws IOException {
        for (JsonNode change : new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(
                        RecordedNetwork.path(directory + "/changes.jsonl").toFile())
                .readAll()) {
            changes.put(key(change), change);
        }
    }

    private static String key(JsonNode input) {
        return input.path("version").asText() + input.get("name").asText();
    }

    public String of(JsonNode input, FabricRules rules) {
        JsonNode changed = changes.getOrDefault(key(input), input);
        return switch (rules) {
            case V3_1_5 -> input.get("v3.1.5").asText();
            case V2_5_16 -> input.path("v2.5.16").asText(of(input, FabricRules.V3_1_5));
            case V3_1_6 -> changed.path("v3.1.6").asText(of(input, FabricRules.V3_1_5));
            case V2_5_17 -> changed.path("v2.5.17").asText(of(input, FabricRules.V2_5_16));
        };
    }
}
