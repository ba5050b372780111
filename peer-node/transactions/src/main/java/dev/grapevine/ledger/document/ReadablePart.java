package dev.grapevine.ledger.document;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.JsonReader.MalformedException;
import java.util.Arrays;

/**
 * Finds what Go's second library has read of an object when it meets the first error. A Go peer stores those fields beside the attachment, so
 * queries see them. A value that was due at the error is null, or 0 if it is a number out of range.
 */
final class ReadablePart extends JsonScanner {
    private final StringBuilder closers = new StringBuilder();
    /** The end of the last part that was read. */
    private int end;
    /** What must precede a value there; it is unused where an object expects a name. */
    private String separator = "";

    private boolean stopped;
    private boolean isOutOfRange;

    private ReadablePart(byte[] text) {
        super(text, JsonLibrary.SECOND);
    }

    /** Returns well-formed JSON for a text that begins as an object. */
    static ByteString of(ByteString text) {
        return new ReadablePart(text.toByteArray()).read();
    }

    private ByteString read() {
        try {
            scan(MAX_DEPTH);
        } catch (MalformedException e) {
            // A repeated name is noticed only at the end of its object.
            int repeat = firstRepeatedName();
            if (repeat < end) {
                return new ReadablePart(Arrays.copyOf(text, repeat)).read();
            }
        }
        boolean valueIsDue =
                separator.equals(":") || (!closers.isEmpty() && closers.charAt(closers.length() - 1) == ']');
        String value = valueIsDue ? separator + (isOutOfRange ? "0" : "null") : "";
        return ByteString.copyFrom(text, 0, end).concat(ByteString.copyFromUtf8(value + closers.reverse()));
    }

    @Override
    protected void open(int start, boolean isObject) {
        stopped |= depth() == MAX_DEPTH;
        if (advance(start + 1, "")) {
            closers.append(isObject ? '}' : ']');
        }
    }

    @Override
    protected void close(int behind) {
        if (advance(behind, ",")) {
            closers.setLength(closers.length() - 1);
        }
    }

    @Override
    protected void name(int start, int behind) {
        advance(behind, ":");
    }

    @Override
    protected void scalar(int start, int behind) {
        isOutOfRange |= !stopped && hasOverflow();
        stopped |= isOutOfRange;
        advance(behind, ",");
    }

    private boolean advance(int behind, String next) {
        if (!stopped) {
            end = behind;
            separator = next;
        }
        return !stopped;
    }
}
