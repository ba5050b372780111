package dev.grapevine.ledger.document;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A key with its value as CouchDB stores it. A JSON object gives the document its fields; any other value is an attachment, which queries cannot
 * look into. Fields are decoded when they are read, by one thread at a time.
 */
public final class Document {
    /** The field that holds the key. */
    public static final String ID = "_id";

    /** CouchDB's revision. Every document has the field; its value is of no use to a chaincode. */
    public static final String REVISION = "_rev";

    private static final String VERSION = "~version";
    private static final String ATTACHMENTS = "_attachments";
    private static final List<String> ADDED = List.of(ID, REVISION, VERSION, ATTACHMENTS);
    private static final Json NO_TEXT = new Json.Text("");
    private static final Json.Members NO_MEMBERS = new Json.Members(Map.of());

    private final ByteString key;
    private final ByteString value;
    private final JsonLibrary library;
    private final Json.Members written;
    private final boolean hasAttachment;
    private final Json.Members fields = new Json.Members(new Fields());

    public Document(ByteString key, ByteString value, JsonLibrary library) {
        this.key = key;
        this.value = value;
        this.library = library;
        boolean isParsed = beginsAsObject(value);
        JsonReader reader = new JsonReader(isParsed ? value : ByteString.EMPTY, JsonReader.Kind.VALUE, library);
        Json.Members object = reader.object();
        // Go fills its map before it reports a number that is out of range, so such a document has both fields and an
        // attachment.
        this.hasAttachment = object == null || reader.hasOverflow();
        if (hasAttachment && isParsed && library == JsonLibrary.SECOND) {
            object = new JsonReader(ReadablePart.of(value), JsonReader.Kind.VALUE).object();
        }
        this.written = object == null ? NO_MEMBERS : object;
    }

    /** Whether the library takes the value for a JSON object, and not for binary data. */
    public static boolean isObject(ByteString value, JsonLibrary library) {
        return wholeObject(value, library) != null;
    }

    private static Json.@Nullable Members wholeObject(ByteString value, JsonLibrary library) {
        if (!beginsAsObject(value)) {
            return null;
        }
        JsonReader reader = new JsonReader(value, JsonReader.Kind.VALUE, library);
        Json.Members object = reader.object();
        return reader.hasOverflow() ? null : object;
    }

    /** Whether a value is parsed at all. */
    public static boolean beginsAsObject(ByteString value) {
        int start = 0;
        while (start < value.size() && JsonScanner.isSpace(value.byteAt(start))) {
            start++;
        }
        return start < value.size() && value.byteAt(start) == '{';
    }

    /**
     * A value as it comes back from CouchDB. A JSON object has its members sorted, its numbers rounded to doubles and no white space; any other
     * value is unchanged.
     */
    public static ByteString normalForm(ByteString value, JsonLibrary library) {
        Json.Members object = wholeObject(value, library);
        return object == null ? value : JsonWriter.bytes(object, library);
    }

    public JsonLibrary library() {
        return library;
    }

    /** The fields that selectors and indexes see, CouchDB's and Fabric's own included. */
    public Json.Members fields() {
        return fields;
    }

    /** The value that a chaincode gets if a query returns the whole document. */
    public ByteString result() {
        return fields.get(ATTACHMENTS) != null ? value : JsonWriter.bytes(withoutAdded(written), library);
    }

    /** The value that a chaincode gets if a query returns a projection of the fields; empty if it has more than so many bytes. */
    public Optional<ByteString> result(Json.Members projection, long maxBytes) {
        return projection.get(ATTACHMENTS) != null
                ? Optional.of(value)
                : JsonWriter.bytes(withoutAdded(projection), maxBytes, library);
    }

    private static Json withoutAdded(Json.Members object) {
        return new Json.Members(Maps.filterKeys(object.byName(), name -> !ADDED.contains(name)));
    }

    private @Nullable Json added(String name) {
        return switch (name) {
            case ID -> new Json.Text(key.toStringUtf8());
            case REVISION, VERSION -> NO_TEXT;
            case ATTACHMENTS -> hasAttachment ? NO_MEMBERS : null;
            default -> null;
        };
    }

    private final class Fields extends ObjectView {
        @Override
        @Nullable
        Json member(String name) {
            Json added = added(name);
            return added == null ? written.get(name) : added;
        }

        @Override
        Iterator<Entry<String, Json>> members() {
            return merged().entrySet().iterator();
        }

        @Override
        public int size() {
            return merged().size();
        }

        private Map<String, Json> merged() {
            Json.Members all = written;
            for (String name : ADDED) {
                Json added = added(name);
                all = added == null ? all : Overlay.with(all, name, added);
            }
            return all.byName();
        }
    }
}
