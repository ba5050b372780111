package dev.grapevine.ledger.document;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Parses JSON as one of {@linkplain JsonLibrary Go's libraries} does. */
public final class JsonReader {
    /** The kind of text that is read. */
    public enum Kind {
        /** A value of the state. Its numbers are rounded to doubles, it may be as deep as Go allows, and it is {@linkplain LazyValues decoded on demand}. */
        VALUE(JsonScanner.MAX_DEPTH),
        /** A query. Its integers stay exact. With the second library, Fabric sorts only the outermost members. */
        QUERY(100),
        /** An index definition. Its members keep their order, because CouchDB derives names from the hash of the definition. */
        DEFINITION(100);

        private final int maxDepth;

        Kind(int maxDepth) {
            this.maxDepth = maxDepth;
        }
    }

    /** The text is not JSON, or it exceeds a limit. */
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1;

        MalformedException(String message) {
            super(message, null, false, false);
        }
    }

    private final byte[] text;
    private final Kind kind;
    private final JsonLibrary library;
    private boolean overflow;

    /** Reads with the first library. */
    public JsonReader(ByteString text, Kind kind) {
        this(text, kind, JsonLibrary.FIRST);
    }

    public JsonReader(ByteString text, Kind kind, JsonLibrary library) {
        this.library = library;
        this.text = text.toByteArray();
        this.kind = kind;
    }

    /** Whether a number was beyond the range of a double. Such a number is read as null or 0, depending on the library. */
    public boolean hasOverflow() {
        return overflow;
    }

    /** Reads a text that holds one value and nothing else. */
    public Json whole() throws MalformedException {
        Outline outline = new Outline(text, kind.maxDepth, library);
        outline.requireEnd();
        return value(outline);
    }

    /** Reads the first value and ignores what follows it. */
    public Json first() throws MalformedException {
        return value(new Outline(text, kind.maxDepth, library));
    }

    private Json value(Outline outline) {
        overflow = outline.hasOverflow();
        LazyValues values = new LazyValues(text, outline, kind == Kind.VALUE, library);
        return kind == Kind.VALUE ? values.at(outline.root()) : tree(outline, values, outline.root());
    }

    /** Queries and definitions are decoded in full, because every document is compared with them. */
    private Json tree(Outline outline, LazyValues values, int reference) {
        if (reference >= 0) {
            return values.at(reference);
        }
        if (outline.isObject(reference)) {
            boolean keepsOrder =
                    kind == Kind.DEFINITION || (library == JsonLibrary.SECOND && reference != outline.root());
            Map<String, Json> members = keepsOrder ? new LinkedHashMap<>() : new TreeMap<>(Json::compareCodePoints);
            for (int index = 0; index < outline.size(reference); index += 2) {
                members.put(
                        values.name(outline.get(reference, index)),
                        tree(outline, values, outline.get(reference, index + 1)));
            }
            return new Json.Members(members);
        }
        List<Json> elements = new ArrayList<>(outline.size(reference));
        for (int index = 0; index < outline.size(reference); index++) {
            elements.add(tree(outline, values, outline.get(reference, index)));
        }
        return new Json.Array(elements);
    }

    /** The members of a value of the state; null if the value is no JSON object. */
    Json.@Nullable Members object() {
        try {
            return whole() instanceof Json.Members members ? members : null;
        } catch (MalformedException e) {
            return null;
        }
    }
}
