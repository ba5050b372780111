package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.document.JsonReader.MalformedException;
import dev.grapevine.ledger.document.JsonScanner;
import dev.grapevine.ledger.document.StringLiteral;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a JSON object exactly as strictly as Go's first library reads one into a map: on a peer with CouchDB, what is an object for it
 * decides over validation codes. Nesting needs no stack.
 */
public final class JsonObject extends JsonScanner {
    private final ByteString source;
    private final Consumer<String> names;
    private final BiConsumer<String, ByteString> members;
    private String member = "";
    private int valueStart;

    private JsonObject(ByteString source, Consumer<String> names, BiConsumer<String, ByteString> members) {
        super(source.toByteArray(), JsonLibrary.FIRST);
        this.source = source;
        this.names = names;
        this.members = members;
    }

    /**
     * The members of an object, their values in the form in which they stand there; of equal names the last one counts.
     *
     * @return empty if the text is no JSON or no object; {@code null} counts as an object without members
     */
    public static Optional<Map<String, ByteString>> read(ByteString text) {
        Map<String, ByteString> members = new LinkedHashMap<>();
        return visit(text, name -> {}, members::put) ? Optional.of(members) : Optional.empty();
    }

    /** The first name of an object's members that passes a test. Unlike {@link #read}, this needs no memory for the other members. */
    public static Optional<String> findName(ByteString text, Predicate<String> test) {
        return findName(text, test, name -> false);
    }

    /** As above, but if the text only begins as an object, the names before its error get the second test. */
    public static Optional<String> findName(
            ByteString text, Predicate<String> test, Predicate<String> testIfMalformed) {
        FirstName inObject = new FirstName(test);
        FirstName beforeError = new FirstName(testIfMalformed);
        boolean isObject = visit(text, inObject.andThen(beforeError), (name, value) -> {});
        return Optional.ofNullable(isObject ? inObject.found : beforeError.found);
    }

    private static final class FirstName implements Consumer<String> {
        private final Predicate<String> test;
        private @Nullable String found;

        FirstName(Predicate<String> test) {
            this.test = test;
        }

        @Override
        public void accept(String name) {
            if (found == null && test.test(name)) {
                found = name;
            }
        }
    }

    /** Returns whether the text was an object, which is known only after its last member. */
    private static boolean visit(ByteString text, Consumer<String> names, BiConsumer<String, ByteString> members) {
        int start = 0;
        while (start < text.size() && isSpace(text.byteAt(start))) {
            start++;
        }
        if (start == text.size() || (text.byteAt(start) != '{' && text.byteAt(start) != 'n')) {
            return false;
        }
        try {
            JsonObject object = new JsonObject(text, names, members);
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
            names.accept(member);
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
