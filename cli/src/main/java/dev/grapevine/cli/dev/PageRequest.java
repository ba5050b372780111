package dev.grapevine.cli.dev;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The JSON object in the body of a request that changes the network. Its methods throw an {@link IllegalArgumentException} for a wrong member. */
record PageRequest(JsonNode json) {
    private static final int MAX_BYTES = 16 << 20;

    /** An empty body stands for an empty object. */
    static PageRequest read(InputStream body) throws IOException {
        byte[] bytes = body.readNBytes(MAX_BYTES + 1);
        Preconditions.checkArgument(bytes.length <= MAX_BYTES, "the request has more than %s MiB", MAX_BYTES >> 20);
        try {
            JsonNode json = bytes.length == 0 ? Json.object() : new ObjectMapper().readTree(bytes);
            Preconditions.checkArgument(json.isObject(), "the request is not a JSON object");
            return new PageRequest(json);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("the request is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Refuses other members, because a misspelt one would silently leave its default in force. */
    PageRequest allowing(String... names) {
        json.fieldNames()
                .forEachRemaining(name -> Preconditions.checkArgument(
                        List.of(names).contains(name),
                        "%s is not a known member; the members are %s",
                        name,
                        String.join(", ", names)));
        return this;
    }

    String text(String name) {
        return textOf(json.path(name), name);
    }

    String text(String name, String otherwise) {
        return json.has(name) ? text(name) : otherwise;
    }

    boolean flag(String name) {
        Preconditions.checkArgument(!json.has(name) || json.get(name).isBoolean(), "%s must be true or false", name);
        return json.path(name).asBoolean();
    }

    List<String> texts(String name) {
        return elements(name)
                .map(element -> textOf(element, "each element of " + name))
                .toList();
    }

    List<ByteString> values(String name) {
        return elements(name)
                .map(element -> valueOf(element, "each element of " + name))
                .toList();
    }

    Map<String, ByteString> valuesByName(String name) {
        Preconditions.checkArgument(!json.has(name) || json.get(name).isObject(), "%s must be an object", name);
        Map<String, ByteString> values = new TreeMap<>();
        json.path(name)
                .properties()
                .forEach(member -> values.put(member.getKey(), valueOf(member.getValue(), "each member of " + name)));
        return values;
    }

    private Stream<JsonNode> elements(String name) {
        Preconditions.checkArgument(!json.has(name) || json.get(name).isArray(), "%s must be an array", name);
        return json.path(name).valueStream();
    }

    /** Reads the forms of {@link PageText#exact}. */
    private static ByteString valueOf(JsonNode value, String subject) {
        if (value.has("hex")) {
            return ByteString.fromHex(textOf(value.path("hex"), "hex"));
        }
        String text = textOf(value, subject);
        Preconditions.checkArgument(
                StandardCharsets.UTF_8.newEncoder().canEncode(text), "%s must be valid Unicode", subject);
        return ByteString.copyFromUtf8(text);
    }

    private static String textOf(JsonNode value, String subject) {
        Preconditions.checkArgument(value.isTextual(), "%s must be a string", subject);
        return value.asText();
    }
}
