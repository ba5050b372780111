package dev.grapevine.ledger.document;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON value. Integers and other numbers are different types, because CouchDB distinguishes them in some operators and in bookmarks. */
public sealed interface Json {
    /** The three keywords, in the order in which CouchDB sorts them. */
    enum Literal implements Json {
        NULL,
        FALSE,
        TRUE
    }

    /** A number that is written with digits alone. */
    record Whole(BigInteger value) implements Json {
        public Whole(long value) {
            this(BigInteger.valueOf(value));
        }
    }

    /** Any other number; it is finite. */
    record Real(double value) implements Json {}

    /** A string; it has no lone surrogates. */
    record Text(String value) implements Json {}

    /** An array. */
    record Array(List<Json> elements) implements Json {}

    /** An object. Its members are {@linkplain #compareCodePoints sorted} by name, except in an index definition, and in the queries and projections of the second library. */
    record Members(Map<String, Json> byName) implements Json {
        public @Nullable Json get(String name) {
            return byName.get(name);
        }
    }

    /** Receives the parts of a value in the order in which they are written. */
    interface Visitor {
        /** A value that is neither an array nor an object. */
        void scalar(Json value);

        /** The start of an array or object; returns false to skip its contents and its end. */
        boolean open(Json container);

        /** The name of the member whose value follows. */
        void name(String name);

        /** The end of an array or object. */
        void close(Json container);

        /** Whether the rest of the value is not wanted. */
        default boolean isFull() {
            return false;
        }
    }

    /** Visits this value and everything in it, without recursion. */
    default void walk(Visitor visitor) {
        // The rest of an array has values, and the rest of an object has entries.
        record Open(Json container, Iterator<?> rest) {}
        Deque<Open> open = new ArrayDeque<>();
        Json next = this;
        while (true) {
            if (next instanceof Array array) {
                if (visitor.open(array)) {
                    open.push(new Open(array, array.elements().iterator()));
                }
            } else if (next instanceof Members members) {
                if (visitor.open(members)) {
                    open.push(new Open(members, members.byName().entrySet().iterator()));
                }
            } else {
                visitor.scalar(next);
            }
            while (!open.isEmpty() && !open.element().rest().hasNext()) {
                visitor.close(open.pop().container());
            }
            if (open.isEmpty() || visitor.isFull()) {
                return;
            }
            Object part = open.element().rest().next();
            if (part instanceof Map.Entry<?, ?> member) {
                visitor.name((String) member.getKey());
                part = member.getValue();
            }
            next = (Json) part;
        }
    }

    /** Compares strings as their UTF-8 bytes compare. {@link String#compareTo} orders characters beyond U+FFFF differently. */
    static int compareCodePoints(String one, String other) {
        int common = Math.min(one.length(), other.length());
        for (int index = 0; index < common; index++) {
            if (one.charAt(index) != other.charAt(index)) {
                return Integer.compare(one.codePointAt(index), other.codePointAt(index));
            }
        }
        return Integer.compare(one.length(), other.length());
    }
}
