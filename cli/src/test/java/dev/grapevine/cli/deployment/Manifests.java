package dev.grapevine.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.Yaml;

/** The YAML and JSON files below config/. */
final class Manifests {
    static final Path CONFIG = Path.of("../config");

    private Manifests() {}

    /** All documents of a file. */
    static List<JsonNode> all(String name) {
        return parse(text(name));
    }

    static List<JsonNode> parse(String yaml) {
        List<JsonNode> documents = new ArrayList<>();
        new Yaml().loadAll(yaml).forEach(document -> documents.add(new ObjectMapper().valueToTree(document)));
        return documents;
    }

    static JsonNode one(String name) {
        return all(name).get(0);
    }

    static String text(String name) {
        return RecordedNetwork.bytes(CONFIG.resolve(name)).toStringUtf8();
    }

    /** The texts in a list. */
    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
