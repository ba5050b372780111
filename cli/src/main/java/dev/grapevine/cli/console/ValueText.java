package dev.grapevine.cli.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.proto.Hex;

/** Shows a value without losing a byte of it: as text if it is UTF-8, and otherwise in hexadecimal. */
public final class ValueText {
    private ValueText() {}

    public static String of(ByteString value) {
        return value.isValidUtf8() ? value.toStringUtf8() : Hex.of(value);
    }

    /** As {@link #of}, but hexadecimal begins with {@code 0x}. */
    public static String marked(ByteString value) {
        return (value.isValidUtf8() ? "" : "0x") + of(value);
    }

    /** Returns the JSON field for a value: the given name, with {@code _hex} appended if the value is shown in hexadecimal. */
    public static String field(String name, ByteString value) {
        return value.isValidUtf8() ? name : name + "_hex";
    }

    /** Adds a value to a JSON object, and returns the object. */
    public static ObjectNode put(ObjectNode json, String name, ByteString value) {
        return json.put(field(name, value), of(value));
    }
}
