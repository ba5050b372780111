package dev.grapevine.crypto.wire;

import com.google.protobuf.ByteString;
import java.util.function.Predicate;

/**
 * A serialised message, or the value of one of its length-delimited fields, by its offsets in the outermost message. It finds fields by Go's
 * rules, as {@link Fields} does, but keeps no objects for them, so it needs no limit on their number. It checks only the wire format of the
 * messages that it walks through.
 *
 * @param field the offset of the field's tag, for {@link #valueAt}; negative for the outermost message and for an absent field
 */
public record FieldSpan(ByteString outermost, int field, int start, int end) {
    private static final int NO_FIELD = -1;

    public static final FieldSpan ABSENT = of(ByteString.EMPTY);

    public static FieldSpan of(ByteString message) {
        return new FieldSpan(message, NO_FIELD, 0, message.size());
    }

    public ByteString bytes() {
        return outermost.substring(start, end);
    }

    /**
     * Visits the values of a field in their order, as long as the visitor returns true.
     *
     * @return false if the visitor has stopped, or if the message is malformed
     */
    public boolean visit(int number, Predicate<FieldSpan> visitor) {
        FieldCursor cursor = new FieldCursor(bytes());
        while (cursor.next()) {
            if (cursor.isBytes(number)
                    && !visitor.test(new FieldSpan(
                            outermost, start + cursor.start(), start + cursor.valueStart(), start + cursor.end()))) {
                return false;
            }
        }
        return cursor.isWellFormed();
    }

    /** Returns the value of a singular field of bytes or text. It is empty if the field is absent or the message is malformed. */
    public FieldSpan last(int number) {
        FieldSpan[] last = {ABSENT};
        return visit(number, value -> keep(value, last)) ? last[0] : ABSENT;
    }

    /** Returns the same for a field of an inner message, whose occurrences Go merges. */
    public FieldSpan last(int message, int number) {
        FieldSpan[] last = {ABSENT};
        return visit(message, inner -> inner.visit(number, value -> keep(value, last))) ? last[0] : ABSENT;
    }

    /** Returns the first element of a repeated field, which is empty if there is none. */
    public FieldSpan first(int number) {
        FieldSpan[] first = {ABSENT};
        boolean unused = visit(number, value -> !keep(value, first));
        return first[0];
    }

    /** Returns the value of a field that has been found in the same outermost message, given its {@link #field}. */
    public ByteString valueAt(int offset) {
        FieldCursor cursor = new FieldCursor(offset == NO_FIELD ? ByteString.EMPTY : outermost.substring(offset));
        return cursor.next() ? cursor.value() : ByteString.EMPTY;
    }

    private static boolean keep(FieldSpan value, FieldSpan[] place) {
        place[0] = value;
        return true;
    }
}
