package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The {@code fields} of a query: the paths that its results keep. */
record Projection(List<FieldPath> paths) {
    private static final int MAX_FIELDS = 1_000;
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

    /** CouchDB projects on the shard and again on the coordinator, which shows where {@link #with} moves an element. */
    Json.Members of(Json.Members document) {
        Effort effort = Effort.timed();
        return once(once(document, effort), effort);
    }

    private Json.Members once(Json.Members document, Effort effort) {
        Json result = EMPTY;
        for (FieldPath path : paths) {
            Json value = path.in(document);
            if (value != null) {
                result = with(result, path.parts(), value, effort);
            }
        }
        return (Json.Members) result;
    }

    /** A copy of a container with a value at a path. */
    private static Json with(Json container, List<String> path, Json value, Effort effort) {
        if (path.isEmpty()) {
            return value;
        }
        List<String> rest = path.subList(1, path.size());
        if (container instanceof Json.Members members) {
            effort.compare(members.byName().size());
            Map<String, Json> copy = new TreeMap<>(Json::compareCodePoints);
            copy.putAll(members.byName());
            copy.put(path.get(0), with(copy.getOrDefault(path.get(0), EMPTY), rest, value, effort));
            return new Json.Members(copy);
        }
        int position = FieldPath.position(path.get(0));
        if (container instanceof Json.Array array
                && position > 0
                && position < array.elements().size()) {
            effort.compare(array.elements().size());
            // CouchDB reads positions from 0 and writes them from 1.
            List<Json> copy = new ArrayList<>(array.elements());
            copy.set(position - 1, with(copy.get(position), rest, value, effort));
            return new Json.Array(copy);
        }
        throw QueryException.serverError("function_clause");
    }
}
