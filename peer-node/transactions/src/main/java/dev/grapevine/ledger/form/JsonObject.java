package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.JsonReader.MalformedException;
import dev.grapevine.ledger.document.JsonScanner;
import dev.grapevine.ledger.document.StringLiteral;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Reads a JSON object exactly as strictly as Go's library reads one into a map: on a peer with CouchDB, what is an object for it
 * decides over validation codes. Nesting needs no stack.
 */
public final class JsonObject extends JsonScanner {
    /** Levels that Go reads, the object itself included. */
    private static final int MAX_DEPTH = 10_000;

    private final ByteString source;
    private final BiConsumer<String, ByteString> members;
    private String member = "";
    private int valueStart;

    private JsonObject(ByteString source, BiConsumer<String, ByteString> members) {
        super(source.toByteArray());
        this.source = source;
        this.members = members;
    }

    /**
     * The members of an object, their values in the form in which they stand there; of equal names the last one counts.
     *
     * @return empty if the text is no JSON or no object; {@code null} counts as an object without members
     */
    public static Optional<Map<String, ByteString>> read(ByteString text) {
        Map<String, ByteString> members = new LinkedHashMap<>();
        return visit(text, members::put) ? Optional.of(members) : Optional.empty();
    }

    /** The first name of an object's members that passes a test. Unlike {@link #read}, this needs no memory for the other members. */
    public static Optional<String> findName(ByteString text, Predicate<String> test) {
        List<String> found = new ArrayList<>(1);
        boolean isObject = visit(text, (name, value) -> {
            if (found.isEmpty() && test.test(name)) {
                found.add(name);
            }
        });
        return isObject ? found.stream().findFirst() : Optional.empty();
    }

    /** Returns whether the text was an object, which is known only after its last member. */
    private static boolean visit(ByteString text, BiConsumer<String, ByteString> members) {
        int start = 0;
        while (start < text.size() && isSpace(text.byteAt(start))) {
            start++;
        }
        if (start == text.size() || (text.byteAt(start) != '{' && text.byteAt(start) != 'n')) {
            return false;
        }
        try {
            JsonObject object = new JsonObject(text, members);
            object.scan(MAX_DEPTH);
            object.requireEnd();
            return !object.hasOverflow();
        } catch (MalformedException e) {
            return false;
        }
    }

    @Override
    protected void name(int start, int end) {
        if (depth() == 1) {
            member = StringLiteral.decode(source.substring(start, end));
        }
    }

    @Override
    protected void scalar(int start, int end) {
        if (depth() == 1) {
            members.accept(member, source.substring(start, end));
        }
    }

    @Override
    protected void open(int start, boolean isObject) {
        if (depth() == 1) {
            valueStart = start;
        }
    }

    @Override
    protected void close(int end) {
        scalar(valueStart, end);
    }
}
