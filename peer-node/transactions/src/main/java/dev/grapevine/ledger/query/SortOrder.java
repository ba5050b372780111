package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@code sort} of a query or the {@code fields} of an index: paths that all have the same direction. */
record SortOrder(List<String> paths, boolean descending) {
    static final SortOrder NONE = new SortOrder(List.of(), false);

    static final int MAX_FIELDS = 100;
    private static final Json ASCENDING = new Json.Text("asc");
    private static final Json DESCENDING = new Json.Text("desc");

    static SortOrder parse(Json json) {
        if (!(json instanceof Json.Array array)) {
            throw QueryException.badRequest(
                    "invalid_sort_json", "Sort must be an array of sort specs, not: " + ErlangText.readable(json));
        }
        if (array.elements().size() > MAX_FIELDS) {
            throw new QueryException("a sort or an index has more than " + MAX_FIELDS + " fields");
        }
        List<String> paths = new ArrayList<>();
        Set<Json> directions = new HashSet<>();
        for (Json element : array.elements()) {
            Map.Entry<String, Json> field = field(element);
            paths.add(field.getKey());
            directions.add(field.getValue());
        }
        if (directions.size() > 1) {
            throw QueryException.badRequest(
                    "unsupported_mixed_sort", "Sorts currently only support a single direction for all fields.");
        }
        return new SortOrder(List.copyOf(paths), directions.contains(DESCENDING));
    }

    private static Map.Entry<String, Json> field(Json element) {
        if (element instanceof Json.Text path && !path.value().isEmpty()) {
            return Map.entry(path.value(), ASCENDING);
        }
        if (element instanceof Json.Members members && members.byName().size() == 1) {
            Map.Entry<String, Json> field =
                    members.byName().entrySet().iterator().next();
            if (field.getValue().equals(ASCENDING) || field.getValue().equals(DESCENDING)) {
                return field;
            }
        }
        throw QueryException.badRequest("invalid_sort_field", "Invalid sort field: " + ErlangText.readable(element));
    }
}
