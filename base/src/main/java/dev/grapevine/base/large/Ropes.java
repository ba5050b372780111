package dev.grapevine.base.large;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Serialises a message without copying its large fields. */
public final class Ropes {
    /** Protobuf's encoder reuses a buffer of 4 KiB. A longer write comes straight from the array of an immutable field. */
    private static final int SHARED_BYTES = 64 << 10;

    /** A smaller message is copied, because one array is quicker to read than a rope. */
    private static final int COPIED_BYTES = 256 << 10;

    private Ropes() {}

    /** Returns the bytes of {@link MessageLite#toByteString}. Those of a large message share memory with its fields. */
    public static ByteString of(MessageLite message) {
        if (message.getSerializedSize() < COPIED_BYTES) {
            return message.toByteString();
        }
        Pieces output = new Pieces();
        try {
            message.writeTo(output);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory cannot fail", e);
        }
        return ByteString.copyFrom(output.pieces);
    }

    private static final class Pieces extends OutputStream {
        private final List<ByteString> pieces = new ArrayList<>();

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            pieces.add(
                    length < SHARED_BYTES
                            ? ByteString.copyFrom(bytes, offset, length)
                            : UnsafeByteOperations.unsafeWrap(bytes, offset, length));
        }
    }
}
