package dev.grapevine.ledger.document;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A key with its value as CouchDB stores it. A JSON object gives the document its fields; any other value is an attachment, which queries cannot
 * look into.
 */
public final class Document {
    /** The field that holds the key. */
    public static final String ID = "_id";

    /** CouchDB's revision. Every document has the field; its value is of no use to a chaincode. */
    public static final String REVISION = "_rev";

    private static final String VERSION = "~version";
    private static final String ATTACHMENTS = "_attachments";
    private static final Json NO_TEXT = new Json.Text("");
    private static final Json NO_MEMBERS = new Json.Members(Map.of());

    private final ByteString value;
    private final Json.Members fields;

    public Document(ByteString key, ByteString value) {
        this.value = value;
        JsonReader reader = new JsonReader(beginsAsObject(value) ? value : ByteString.EMPTY, JsonReader.Kind.VALUE);
        Json.Members object = reader.object();
        this.fields = object == null ? new Json.Members(new TreeMap<>(Json::compareCodePoints)) : object;
        fields.byName().put(ID, new Json.Text(key.toStringUtf8()));
        fields.byName().put(REVISION, NO_TEXT);
        fields.byName().put(VERSION, NO_TEXT);
        // Go fills its map before it reports a number that is out of range, so such a document has both fields and an
        // attachment.
        if (object == null || reader.hasOverflow()) {
            fields.byName().put(ATTACHMENTS, NO_MEMBERS);
        }
    }

    private static boolean beginsAsObject(ByteString value) {
        int start = 0;
        while (start < value.size() && JsonReader.isSpace(value.byteAt(start))) {
            start++;
        }
        return start < value.size() && value.byteAt(start) == '{';
    }

    /**
     * A value as it comes back from CouchDB. A JSON object has its members sorted, its numbers rounded to doubles and no white space; any other
     * value is unchanged.
     */
    public static ByteString normalForm(ByteString value) {
        if (!beginsAsObject(value)) {
            return value;
        }
        JsonReader reader = new JsonReader(value, JsonReader.Kind.VALUE);
        Json.Members object = reader.object();
        return object == null || reader.hasOverflow() ? value : ByteString.copyFromUtf8(JsonWriter.write(object));
    }

    /** The fields that selectors and indexes see, CouchDB's and Fabric's own included. */
    public Json.Members fields() {
        return fields;
    }

    /** The value that a chaincode gets if a query returns these fields of the document: all of them, or a projection. */
    public ByteString result(Json.Members returned) {
        if (returned.get(ATTACHMENTS) != null) {
            return value;
        }
        Map<String, Json> own = new TreeMap<>(Json::compareCodePoints);
        own.putAll(returned.byName());
        List.of(ID, REVISION, VERSION).forEach(own::remove);
        return ByteString.copyFromUtf8(JsonWriter.write(new Json.Members(own)));
    }
}
