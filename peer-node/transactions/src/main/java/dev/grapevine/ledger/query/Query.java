package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.document.JsonReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A parsed query. Its members are checked in CouchDB's order, so that a query with several mistakes gets the same error. */
public final class Query {
    /** How the error begins for a text that is no JSON object. Go peers pass on their parser's words here. */
    public static final String MALFORMED = "the query is not a JSON object";

    private static final int MAX_BYTES = 1 << 20;

    /** A parsed query can take about this many times the size of its text. */
    private static final int GROWTH = 20;

    private static final List<String> FLAGS = List.of("conflicts", "update", "stable", "execution_stats");
    private static final Set<String> OTHER_MEMBERS =
            Set.of("selector", "use_index", "bookmark", "limit", "skip", "sort", "fields", "partition", "r", "stale");

    final Selector selector;
    /** The design document and the name that {@code use_index} asks for, as far as it gives them. */
    final List<String> wantedIndex;
    /** Empty for none. */
    final String bookmark;

    final long skip;
    final SortOrder sort;
    final @Nullable Projection projection;
    final boolean partitioned;
    final int heldBytes;

    private Query(Json.Members query, String givenBookmark, int parsedBytes) {
        Effort effort = Effort.timed();
        Json selectorJson = query.get("selector");
        if (selectorJson == null) {
            throw QueryException.badRequest("missing_required_key", "Missing required key: selector");
        }
        selector = SelectorParser.parse(selectorJson, effort);
        wantedIndex = wantedIndex(query.byName().getOrDefault("use_index", Json.Literal.NULL));
        bookmark = givenBookmark.isEmpty()
                ? bookmark(query.byName().getOrDefault("bookmark", Json.Literal.NULL))
                : givenBookmark;
        skip = skip(query.byName().getOrDefault("skip", new Json.Whole(0)));
        Json sortJson = query.get("sort");
        sort = sortJson == null ? SortOrder.NONE : SortOrder.parse(sortJson);
        projection = query.get("fields") instanceof Json.Array fields ? Projection.parse(fields, effort) : null;
        partitioned = query.get("partition") instanceof Json.Text name
                && !name.value().isEmpty();
        checkOtherMembers(query);
        heldBytes = parsedBytes + effort.allocated();
    }

    /**
     * Parses a query. Its {@code limit} is ignored, as in Fabric.
     *
     * @param bookmark where to continue; empty for the bookmark in the text, or else the beginning
     * @throws QueryException if the query is invalid
     */
    public static Query parse(ByteString text, String bookmark, JsonLibrary library) {
        if (text.size() > MAX_BYTES) {
            throw new QueryException("the query is longer than " + MAX_BYTES + " bytes");
        }
        JsonReader reader = new JsonReader(text, JsonReader.Kind.QUERY, library);
        Json json;
        try {
            json = library != JsonLibrary.SECOND ? reader.first() : reader.whole();
        } catch (JsonReader.MalformedException e) {
            throw new QueryException(MALFORMED + ": " + e.getMessage());
        }
        if (!(json instanceof Json.Members query)) {
            throw new QueryException(MALFORMED);
        }
        if (query.get("fields") != null && !(query.get("fields") instanceof Json.Array)) {
            throw new QueryException("fields definition must be an array");
        }
        if (reader.hasOverflow()) {
            throw QueryException.badRequest("bad_request", "invalid UTF-8 JSON");
        }
        return new Query(query, bookmark, memoryFor(text));
    }

    /** The memory that parsing a text can take, apart from what {@link Effort#allocate} limits. */
    public static int memoryFor(ByteString text) {
        return Math.min(text.size(), MAX_BYTES) * GROWTH;
    }

    private static List<String> wantedIndex(Json json) {
        List<String> names = new ArrayList<>();
        if (json instanceof Json.Text text) {
            // "_design/DDOC/NAME" asks for a design document called "DDOC/NAME", as in CouchDB 3.4.
            names.addAll(List.of(text.value().split("/", 2)));
            if (names.size() == 2 && names.get(0).equals("_design")) {
                names.remove(0);
            }
        } else if (json instanceof Json.Array array
                && array.elements().size() <= 2
                && array.elements().stream().allMatch(Json.Text.class::isInstance)) {
            array.elements().forEach(name -> names.add(((Json.Text) name).value()));
        } else if (json != Json.Literal.NULL) {
            throw invalidOption("invalid_index_name", json);
        }
        if (!names.isEmpty()) {
            names.set(0, IndexDefinition.withoutDesignPrefix(names.get(0)));
        }
        return names;
    }

    private static String bookmark(Json json) {
        if (json instanceof Json.Text text) {
            return text.value();
        }
        if (json != Json.Literal.NULL) {
            throw invalidOption("invalid_bookmark", json);
        }
        return "";
    }

    private static QueryException invalidOption(String error, Json value) {
        return QueryException.serverError("Unknown Error: mango_opts :: {" + error + "," + ErlangText.raw(value) + "}");
    }

    private static long skip(Json json) {
        if (json instanceof Json.Whole rows && rows.value().signum() >= 0) {
            return rows.value().bitLength() < Long.SIZE ? rows.value().longValue() : Long.MAX_VALUE;
        }
        throw QueryException.badRequest(
                "invalid_non_neg_integer", ErlangText.raw(json) + " is not an integer greater than or equal to zero");
    }

    private static void checkOtherMembers(Json.Members query) {
        for (String flag : FLAGS) {
            Json value = query.get(flag);
            if (value != null && value != Json.Literal.TRUE && value != Json.Literal.FALSE) {
                throw QueryException.badRequest("invalid_boolean", "Invalid boolean value: " + ErlangText.raw(value));
            }
        }
        for (String name : query.byName().keySet()) {
            if (!FLAGS.contains(name) && !OTHER_MEMBERS.contains(name)) {
                throw QueryException.badRequest("invalid_key", "Invalid key " + name + " for this request.");
            }
        }
    }
}
