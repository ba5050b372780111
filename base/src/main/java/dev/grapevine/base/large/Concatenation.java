package dev.grapevine.base.large;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Joins any number of pieces in about as much memory as they have bytes. {@link ByteString#concat} keeps objects for each piece, which take forty
 * times the size of a message that consists of tiny fields.
 */
public final class Concatenation {
    /** A piece of this size is shared, and a smaller one is copied. */
    private static final int SHARED_BYTES = 1 << 10;

    private static final int BUFFER_BYTES = 64 << 10;

    private final List<ByteString> parts = new ArrayList<>();
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream(0);

    public void add(ByteString... pieces) {
        for (ByteString piece : pieces) {
            if (piece.size() >= SHARED_BYTES || buffer.size() >= BUFFER_BYTES) {
                flush();
                parts.add(piece);
            } else {
                buffer.writeBytes(piece.toByteArray());
            }
        }
    }

    private void flush() {
        parts.add(UnsafeByteOperations.unsafeWrap(buffer.toByteArray()));
        buffer.reset();
    }

    /** Returns all pieces so far. It changes nothing, so several threads may call it. */
    public ByteString toByteString() {
        return ByteString.copyFrom(parts).concat(UnsafeByteOperations.unsafeWrap(buffer.toByteArray()));
    }
}
