package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;

/**
 * Describes a parameter's JSON schema for its field on the web page.
 *
 * @param components the schemas to which others refer, by name
 */
record ParameterType(JsonNode schema, JsonNode components) {
    /** A type may contain itself, so a template ends at this depth. */
    private static final int TEMPLATE_DEPTH = 4;

    ObjectNode json() {
        ObjectNode json = Json.object().put("type", label()).put("kind", kind());
        ArrayNode choices = json.putArray("choices");
        resolved().path("enum").forEach(choice -> choices.add(choice.asText()));
        if (kind().equals("boolean")) {
            choices.add("true").add("false");
        }
        JsonNode template = template(TEMPLATE_DEPTH);
        return template.isContainerNode() ? json.put("template", template.toString()) : json;
    }

    private String label() {
        if (schema.has("$ref")) {
            return reference();
        }
        return kind().equals("array")
                ? nested(schema.path("items")).label() + "[]"
                : schema.path("format").asText(kind());
    }

    /** Go states no type for a struct. */
    private String kind() {
        return resolved().path("type").asText(resolved().has("properties") ? "object" : "any");
    }

    private JsonNode template(int depth) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (kind()) {
            case "string" -> nodes.textNode("");
            case "integer", "number" -> nodes.numberNode(0);
            case "boolean" -> nodes.booleanNode(false);
            case "array" ->
                depth == 0
                        ? nodes.arrayNode()
                        : nodes.arrayNode().add(nested(resolved().path("items")).template(depth - 1));
            case "object" -> depth == 0 ? nodes.objectNode() : members(depth - 1);
            default -> nodes.nullNode();
        };
    }

    private ObjectNode members(int depth) {
        ObjectNode members = Json.object();
        resolved()
                .path("properties")
                .forEachEntry((name, type) -> members.set(name, nested(type).template(depth)));
        return members;
    }

    /** Java wraps some nested schemas in a further object. */
    private ParameterType nested(JsonNode inner) {
        return new ParameterType(inner.has("schema") ? inner.path("schema") : inner, components);
    }

    private JsonNode resolved() {
        return schema.has("$ref") ? components.path(reference()) : schema;
    }

    private String reference() {
        String path = schema.path("$ref").asText();
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
