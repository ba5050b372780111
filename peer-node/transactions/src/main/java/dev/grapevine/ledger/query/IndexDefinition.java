package dev.grapevine.ledger.query;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.document.JsonReader;
import dev.grapevine.ledger.document.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An index as a file in a chaincode package defines it. It has one entry for each document that has all its columns and passes its filter. An
 * entry is the {@link SortKey} of the columns' values followed by the document's key.
 */
public final class IndexDefinition {
    /** All documents in the order of their keys. Its entries are the keys themselves. */
    public static final IndexDefinition PRIMARY = new IndexDefinition();

    private static final int MAX_BYTES = 1 << 16;
    private static final String DESIGN_PREFIX = "_design/";
    private static final String FILTER = "partial_filter_selector";
    private static final Json JSON_TYPE = new Json.Text("json");
    private static final Json NO_FILTER = new Json.Members(Map.of());

    private final ByteString source;
    private final String designDocument;
    private final String name;
    private final List<FieldPath> columns;
    private final Json filterJson;
    private final Selector filter;
    /** Every query that uses the index asks for it. */
    private final Supplier<String> layout = Suppliers.memoize(this::describeLayout);

    private IndexDefinition() {
        source = ByteString.EMPTY;
        designDocument = "";
        name = "_all_docs";
        columns = List.of();
        filterJson = NO_FILTER;
        filter = new Selector.Everything();
    }

    private IndexDefinition(ByteString source, Json.Members file, Json.Members index, Json fields) {
        this.source = source;
        columns = SortOrder.parse(fields).paths().stream()
                .distinct()
                .map(FieldPath::of)
                .toList();
        filterJson = index.byName().getOrDefault(FILTER, NO_FILTER);
        filter = SelectorParser.parse(filterJson, Effort.untimed());
        designDocument = withoutDesignPrefix(name(file, "ddoc", index));
        name = name(file, "name", index);
    }

    /**
     * Parses the file of an index.
     *
     * @throws QueryException if CouchDB would not create the index
     */
    public static IndexDefinition parse(ByteString source) {
        require(source.size() <= MAX_BYTES, "the definition is longer than " + MAX_BYTES + " bytes");
        JsonReader reader = new JsonReader(source, JsonReader.Kind.DEFINITION);
        Json json;
        try {
            json = reader.whole();
        } catch (JsonReader.MalformedException e) {
            throw new QueryException("the definition is not JSON: " + e.getMessage());
        }
        require(!reader.hasOverflow(), "the definition has a number that is out of range");
        Json.Members file = object(json, "the definition", Set.of("index", "ddoc", "name", "type", "w", "partitioned"));
        Json.Members index = object(file.get("index"), "\"index\"", Set.of("fields", FILTER));
        require(file.byName().getOrDefault("type", JSON_TYPE).equals(JSON_TYPE), "\"type\" must be \"json\"");
        require(file.get("partitioned") != Json.Literal.TRUE, "\"partitioned\" must not be true");
        Json fields = index.get("fields");
        if (fields == null) {
            throw new QueryException("\"index\" has no \"fields\"");
        }
        return new IndexDefinition(source, file, index, fields);
    }

    private static Json.Members object(@Nullable Json json, String what, Set<String> known) {
        if (!(json instanceof Json.Members members)) {
            throw new QueryException(what + " must be a JSON object");
        }
        for (String name : members.byName().keySet()) {
            require(
                    known.contains(name),
                    what + " has the unknown member \"" + JsonWriter.escape(name, JsonLibrary.FIRST) + "\"");
        }
        return members;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new QueryException(otherwise);
        }
    }

    private static String name(Json.Members file, String member, Json index) {
        Json given = file.get(member);
        if (given == null) {
            return generatedName(file, index);
        }
        if (given instanceof Json.Text text && !text.value().isEmpty()) {
            return text.value();
        }
        throw new QueryException("\"" + member + "\" must be a string that is not empty");
    }

    /** CouchDB names an index by the hash of its definition, and the planner breaks ties by name. */
    @SuppressWarnings("deprecation") // SHA-1 is CouchDB's choice and protects nothing.
    private static String generatedName(Json.Members file, Json index) {
        TermWriter term = new TermWriter();
        term.tuple(2);
        index.walk(term);
        term.list(6);
        option(term, "ddoc", file.get("ddoc"), "auto_name");
        option(term, "def", index, "");
        option(term, "name", file.get("name"), "auto_name");
        option(term, "partitioned", file.get("partitioned"), "db_default");
        option(term, "type", JSON_TYPE, "");
        option(term, "w", file.byName().getOrDefault("w", new Json.Whole(2)), "");
        term.endList();
        return Hashing.sha1()
                .newHasher()
                .putByte((byte) TermWriter.VERSION)
                .putBytes(term.toByteArray())
                .hash()
                .toString();
    }

    private static void option(TermWriter term, String name, @Nullable Json value, String atomOtherwise) {
        term.property(name);
        if (value == null) {
            term.atom(atomOtherwise);
        } else {
            value.walk(term);
        }
    }

    static String withoutDesignPrefix(String name) {
        return name.startsWith(DESIGN_PREFIX) ? name.substring(DESIGN_PREFIX.length()) : name;
    }

    /** The file that it was parsed from; empty for the primary index. */
    public ByteString source() {
        return source;
    }

    public boolean isPrimary() {
        return source.isEmpty();
    }

    /** The design document and the name. A later definition with both the same replaces this one. */
    public List<String> names() {
        return List.of(designDocument, name);
    }

    /** The paths of the indexed fields. */
    public List<String> columns() {
        return columns.stream().map(FieldPath::text).toList();
    }

    /** A text that is equal for two indexes only if they have the same entries, whatever they are called. */
    public String layout() {
        return Objects.requireNonNull(layout.get());
    }

    private String describeLayout() {
        if (isPrimary()) {
            return "";
        }
        Json paths = new Json.Array(columns().stream().<Json>map(Json.Text::new).toList());
        return SortKey.version() + JsonWriter.write(paths) + ErlangText.raw(filterJson);
    }

    boolean isPartial() {
        return !(filter instanceof Selector.Everything);
    }

    /**
     * Whether a document gets an entry. A document whose test is given up gets one, because a commit can neither wait nor fail; each query then
     * decides with {@link #passes}.
     */
    public boolean admits(Document document) {
        try {
            return passes(document, Effort.untimed());
        } catch (QueryException givenUp) {
            return true;
        }
    }

    /** Whether a document passes the filter of a partial index. One of CouchDB's errors excludes the document, as it does there. */
    boolean passes(Document document, Effort effort) {
        try {
            return filter.matches(document.fields(), effort);
        } catch (QueryException e) {
            if (e.isOfCouchDb()) {
                return false;
            }
            throw e;
        }
    }

    /** The entry of a document if the index {@linkplain #admits admits} it; null if the document lacks a column. */
    public @Nullable ByteString entry(ByteString key, Document document) {
        if (isPrimary()) {
            return key;
        }
        Json values = values(document);
        return values == null ? null : SortKey.of(values).concat(key);
    }

    /** The array of a document's values in the columns; null if it lacks one. */
    @Nullable
    Json values(Document document) {
        List<Json> values = new ArrayList<>(columns.size());
        for (FieldPath column : columns) {
            Json value = column.parts().isEmpty() ? null : column.in(document.fields());
            if (value == null) {
                return null;
            }
            values.add(value);
        }
        return new Json.Array(values);
    }

    /** The name as {@code use_index} takes it. */
    @Override
    public String toString() {
        return isPrimary() ? name : designDocument + "/" + name;
    }
}
