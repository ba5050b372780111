package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.document.Overlay;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code fields} of a query: the paths that its results keep. */
record Projection(List<FieldPath> paths) {
    private static final int MAX_FIELDS = 1_000;

    /** Escapes can make the normal form this many times as long as the value. Only paths such as {@code a.0} and {@code a.00} add more. */
    private static final long MAX_GROWTH = 6;

    private static final Json.Members EMPTY = new Json.Members(Map.of());

    static Projection parse(Json.Array fields, Effort effort) {
        if (fields.elements().size() > MAX_FIELDS) {
            throw new QueryException("the query returns more than " + MAX_FIELDS + " fields");
        }
        List<FieldPath> paths = new ArrayList<>();
        for (Json field : fields.elements()) {
            if (field instanceof Json.Text path) {
                paths.add(FieldPath.of(path.value(), effort));
            } else if (!(field instanceof Json.Members)) {
                throw QueryException.badRequest(
                        "invalid_field", "Invalid JSON for field spec: " + ErlangText.raw(field));
            }
        }
        return new Projection(paths);
    }

    /** The result for a document of so many bytes. */
    ByteString of(Document document, int size) {
        Effort effort = Effort.timed();
        // CouchDB projects on the shard and again on the coordinator, which shows where an element is moved.
        Json.Members fields = once(once(document.fields(), document.library(), effort), document.library(), effort);
        return document.result(fields, MAX_GROWTH * size + (1 << 20))
                .orElseThrow(() -> new QueryException("the fields of the query repeat parts of a document so often"
                        + " that the result exceeds " + MAX_GROWTH + " times its size by more than 1 MiB"));
    }

    private Json.Members once(Json.Members document, JsonLibrary library, Effort effort) {
        Json result = EMPTY;
        for (FieldPath path : paths) {
            Json value = path.in(document);
            if (value != null) {
                result = with(result, path.parts(), value, true, library, effort);
            }
        }
        return (Json.Members) result;
    }

    /** A copy of a container with a value at a path. The second library leaves inner members in the order in which CouchDB adds them. */
    private static Json with(
            Json container, List<String> path, Json value, boolean isOutermost, JsonLibrary library, Effort effort) {
        if (path.isEmpty()) {
            return value;
        }
        List<String> rest = path.subList(1, path.size());
        if (container instanceof Json.Members members) {
            effort.compare(members.byName().size());
            Json before = members.byName().getOrDefault(path.get(0), EMPTY);
            Json after = with(before, rest, value, false, library, effort);
            return isOutermost || library != JsonLibrary.SECOND
                    ? Overlay.with(members, path.get(0), after)
                    : Overlay.withLast(members, path.get(0), after);
        }
        int position = FieldPath.position(path.get(0));
        if (container instanceof Json.Array array
                && position > 0
                && position < array.elements().size()) {
            effort.compare(array.elements().size());
            // CouchDB reads positions from 0 and writes them from 1.
            return Overlay.with(
                    array, position - 1, with(array.elements().get(position), rest, value, false, library, effort));
        }
        throw QueryException.serverError("function_clause");
    }
}
