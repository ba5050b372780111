package dev.grapevine.node.operations;

import dev.grapevine.proto.api.PublicApi;

/**
 * An HTTP response.
 *
 * @param body the text, which is sent as UTF-8
 */
@PublicApi
public record Reply(int status, String contentType, String body) {
    private static final String JSON = "application/json";

    /** Creates a response whose body is the given JSON text. */
    public static Reply json(int status, String body) {
        return new Reply(status, JSON, body + "\n");
    }

    /** Creates a JSON object with one string member, which is the form of Fabric's error responses. */
    public static Reply json(int status, String name, String value) {
        JsonObject object = json -> json.writeStringField(name, value);
        return json(status, object.text());
    }

    static Reply empty(int status) {
        return new Reply(status, JSON, "");
    }
}
