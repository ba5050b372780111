package dev.grapevine.node.operations;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.stream.Stream;

/** A JSON object in the response of an endpoint, given by the code that writes its members. */
@FunctionalInterface
public interface JsonObject {
    JsonFactory FACTORY = new JsonFactory();

    void writeMembers(JsonGenerator json) throws IOException;

    /** The object on one line. */
    default String text() {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            writeMembers(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Writes a member whose value is an array of objects. */
    static void writeArray(JsonGenerator json, String name, Stream<JsonObject> objects) throws IOException {
        json.writeArrayFieldStart(name);
        for (JsonObject object : objects.toList()) {
            json.writeStartObject();
            object.writeMembers(json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
