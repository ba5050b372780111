package dev.grapevine.ledger.document;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The values of an {@link Outline}, which are decoded only when they are asked for. Arrays and objects are read-only views, so a selector pays only
 * for the fields that it names, and the heap never holds a tree of the document. One thread at a time.
 */
final class LazyValues {
    /** An integer of at most this many characters is exact as a double. */
    private static final int SHORT_INTEGER = 15;

    /** Parsing an exact integer takes quadratic time. */
    private static final int LONGEST_INTEGER = 1_000;

    /** A longer scalar is decoded only once, however many operators or paths of a query lead to it. */
    private static final int LONGEST_DECODED_AGAIN = 1_024;

    /** An object with more members is sorted before a name is looked up in it. */
    private static final int MOST_SEARCHED_IN_TURN = 32;

    private final byte[] text;
    private final Outline outline;
    private final boolean roundsNumbers;
    private final Json outOfRange;
    private final Map<Integer, Json> longScalars = new HashMap<>();

    /** @param roundsNumbers whether numbers are read as CouchDB stores them; otherwise integers stay exact */
    LazyValues(byte[] text, Outline outline, boolean roundsNumbers, JsonLibrary library) {
        this.outOfRange = library == JsonLibrary.FIRST ? Json.Literal.NULL : new Json.Whole(0);
        this.text = text;
        this.outline = outline;
        this.roundsNumbers = roundsNumbers;
    }

    Json at(int reference) {
        if (reference < 0) {
            return outline.isObject(reference)
                    ? new Json.Members(new MemberView(reference))
                    : new Json.Array(new ElementView(reference));
        }
        Json known = longScalars.isEmpty() ? null : longScalars.get(reference);
        if (known != null) {
            return known;
        }
        return switch (text[reference]) {
            case 't' -> Json.Literal.TRUE;
            case 'f' -> Json.Literal.FALSE;
            case 'n' -> Json.Literal.NULL;
            case '"' -> {
                StringLiteral literal = new StringLiteral(text, reference);
                yield decoded(new Json.Text(literal.decode()), reference, literal.end());
            }
            default -> number(reference);
        };
    }

    String name(int reference) {
        return new StringLiteral(text, reference).decode();
    }

    private Json decoded(Json scalar, int start, int end) {
        if (end - start > LONGEST_DECODED_AGAIN) {
            longScalars.put(start, scalar);
        }
        return scalar;
    }

    private Json number(int start) {
        int end = start + 1;
        while (end < text.length && text[end] >= '0' && text[end] <= '9') {
            end++;
        }
        int endOfInteger = end;
        while (end < text.length && "0123456789.eE+-".indexOf(text[end]) >= 0) {
            end++;
        }
        String literal = new String(text, start, end - start, StandardCharsets.ISO_8859_1);
        if (end == endOfInteger && literal.length() <= SHORT_INTEGER) {
            return new Json.Whole(Long.parseLong(literal));
        }
        if (end == endOfInteger && !roundsNumbers && literal.length() <= LONGEST_INTEGER) {
            return new Json.Whole(new BigInteger(literal));
        }
        double value = Double.parseDouble(literal);
        return decoded(
                Double.isInfinite(value) ? outOfRange : roundsNumbers ? Numbers.stored(value) : new Json.Real(value),
                start,
                end);
    }

    private final class ElementView extends AbstractList<Json> implements RandomAccess {
        private final int array;

        ElementView(int array) {
            this.array = array;
        }

        @Override
        public Json get(int index) {
            return at(outline.get(array, Objects.checkIndex(index, size())));
        }

        @Override
        public int size() {
            return outline.size(array);
        }
    }

    private final class MemberView extends ObjectView {
        private final int object;

        MemberView(int object) {
            this.object = object;
        }

        @Override
        @Nullable
        Json member(String name) {
            if (outline.size(object) / 2 > MOST_SEARCHED_IN_TURN) {
                return bisect(name);
            }
            for (int member = outline.size(object) / 2 - 1; member >= 0; member--) {
                if (compareName(member, name) == 0) {
                    return value(member);
                }
            }
            return null;
        }

        private @Nullable Json bisect(String name) {
            int low = 0;
            int high = size() - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int order = compareName(middle, name);
                if (order == 0) {
                    return value(middle);
                }
                low = order < 0 ? middle + 1 : low;
                high = order > 0 ? middle - 1 : high;
            }
            return null;
        }

        private int compareName(int member, String name) {
            return new StringLiteral(text, outline.get(object, 2 * member)).compareTo(name);
        }

        private Json value(int member) {
            return at(outline.get(object, 2 * member + 1));
        }

        @Override
        public int size() {
            outline.sort(object);
            return outline.size(object) / 2;
        }

        @Override
        Iterator<Entry<String, Json>> members() {
            int size = size();
            return new Iterator<>() {
                private int member;

                @Override
                public boolean hasNext() {
                    return member < size;
                }

                @Override
                public Entry<String, Json> next() {
                    return Map.entry(name(outline.get(object, 2 * Objects.checkIndex(member, size))), value(member++));
                }
            };
        }
    }
}
