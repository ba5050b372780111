package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Parts of a query as CouchDB's errors show them, in Erlang's notation. */
final class ErlangText {
    private ErlangText() {}

    /** With strings as lists of bytes. */
    static String raw(Json value) {
        return show(value, false);
    }

    /** With strings in quotes. */
    static String readable(Json value) {
        return show(value, true);
    }

    private static String show(Json value, boolean readable) {
        if (value instanceof Json.Text text) {
            return binary(text.value(), readable);
        }
        if (value instanceof Json.Array array) {
            return array.elements().stream()
                    .map(element -> show(element, readable))
                    .collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof Json.Members members) {
            return members.byName().entrySet().stream()
                    .map(member ->
                            "{" + binary(member.getKey(), readable) + "," + show(member.getValue(), readable) + "}")
                    .collect(Collectors.joining(",", "{[", "]}"));
        }
        String json = JsonWriter.write(value);
        return value instanceof Json.Real && !json.contains(".") && !json.contains("e") ? json + ".0" : json;
    }

    private static String binary(String text, boolean readable) {
        if (readable && !text.isEmpty()) {
            return "<<\"" + text + "\">>";
        }
        StringJoiner bytes = new StringJoiner(",", "<<", ">>");
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            bytes.add(Integer.toString(next & 0xff));
        }
        return bytes.toString();
    }
}
