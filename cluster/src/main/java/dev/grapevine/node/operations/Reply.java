package dev.grapevine.node.operations;

/**
 * An answer over HTTP.
 *
 * @param body text, sent as UTF-8
 */
public record Reply(int status, String contentType, String body) {
    private static final String JSON = "application/json";

    /** A JSON text as it is. */
    public static Reply json(int status, String body) {
        return new Reply(status, JSON, body + "\n");
    }

    /** An object with one text in it, which is the form of Fabric's error messages. */
    public static Reply json(int status, String name, String value) {
        JsonObject object = json -> json.writeStringField(name, value);
        return json(status, object.text());
    }

    static Reply empty(int status) {
        return new Reply(status, JSON, "");
    }
}
