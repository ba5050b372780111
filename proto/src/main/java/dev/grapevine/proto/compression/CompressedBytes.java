package dev.grapevine.proto.compression;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.large.LargeArrays;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/**
 * The compressed form of a serialised message, in which blocks are stored and sent: a zero byte, the message's size in four bytes, and the
 * message in LZ4's block format. No protobuf message begins with a zero byte.
 *
 * <p>A message of {@link LargeArrays#LARGE} bytes or more is never compressed, so it is never on the heap in both forms.
 */
public final class CompressedBytes {
    /** A smaller message has room for one certificate at most, so it repeats little. */
    private static final int SMALLEST = 1024;

    /** Compression must save this fraction of the size to be worth the expansion. */
    private static final int SAVED_PART = 8;

    private static final int HEADER = 1 + Integer.BYTES;

    /** LZ4's block format requires this many literals at the end. */
    private static final int LAST_LITERALS = 5;

    /** The greatest length that half of a token can express. Further bytes add to it. */
    private static final int LONG_LENGTH = 15;

    private CompressedBytes() {}

    /** The native library is loaded on first use. Where that fails, the library's Java code is used. */
    private static final class Library {
        static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();

        private Library() {}
    }

    /** Whether a message of this size may be compressed. */
    public static boolean isEligible(int size) {
        return size >= SMALLEST && size < LargeArrays.LARGE;
    }

    /** Returns the compressed form; empty if the message is tiny or large, or if it hardly shrinks. */
    public static Optional<byte[]> compress(byte[] message) {
        if (!isEligible(message.length)) {
            return Optional.empty();
        }
        LZ4Compressor compressor = Library.LZ4.fastCompressor();
        byte[] buffer = new byte[HEADER + compressor.maxCompressedLength(message.length)];
        ByteBuffer.wrap(buffer).putInt(1, message.length);
        int size = HEADER + compressor.compress(message, 0, message.length, buffer, HEADER);
        return isWorthwhile(size, message.length) ? Optional.of(Arrays.copyOf(buffer, size)) : Optional.empty();
    }

    private static boolean isWorthwhile(int compressed, int expanded) {
        return compressed <= expanded - expanded / SAVED_PART;
    }

    /** Returns the compressed form if there is one, and otherwise the message itself. */
    public static byte[] compressIfSmaller(byte[] message) {
        return compress(message).orElse(message);
    }

    /**
     * Returns the size of the message that these bytes are, or claim to expand to. Nothing is allocated.
     *
     * @throws InvalidProtocolBufferException if {@link #compress} would not have compressed a message of that size to these many bytes
     */
    public static int expandedSize(ByteBuffer bytes) throws InvalidProtocolBufferException {
        if (!isCompressed(bytes)) {
            return bytes.remaining();
        }
        int size = bytes.remaining() < HEADER ? 0 : bytes.getInt(bytes.position() + 1);
        if (!isEligible(size) || !isWorthwhile(bytes.remaining(), size)) {
            throw new InvalidProtocolBufferException(bytes.remaining() + " compressed bytes declare an illegal size of "
                    + Integer.toUnsignedString(size) + " bytes");
        }
        return size;
    }

    private static boolean isCompressed(ByteBuffer bytes) {
        return bytes.hasRemaining() && bytes.get(bytes.position()) == 0;
    }

    /**
     * Expands a compressed message. Bytes that are not compressed are returned as they are.
     *
     * @throws InvalidProtocolBufferException unless all of the bytes together expand to exactly the declared size
     */
    public static byte[] expand(byte[] bytes) throws InvalidProtocolBufferException {
        if (!isCompressed(ByteBuffer.wrap(bytes))) {
            return bytes;
        }
        byte[] message = new byte[expandedSize(ByteBuffer.wrap(bytes))];
        try {
            if (Library.LZ4.safeDecompressor().decompress(bytes, HEADER, bytes.length - HEADER, message, 0)
                    == message.length) {
                return message;
            }
            throw new InvalidProtocolBufferException(mismatch(message));
        } catch (LZ4Exception | IndexOutOfBoundsException e) {
            throw new InvalidProtocolBufferException(mismatch(message), e);
        }
    }

    /** As {@link #expand(byte[])}. Bytes that are not compressed are not copied. */
    public static ByteString expand(ByteString bytes) throws InvalidProtocolBufferException {
        return bytes.isEmpty() || bytes.byteAt(0) != 0
                ? bytes
                : UnsafeByteOperations.unsafeWrap(expand(bytes.toByteArray()));
    }

    /**
     * Whether compressed bytes that have expanded end as LZ4's format requires. The native library sometimes accepts fewer literals there, whereas
     * the Java code never does.
     */
    static boolean endsProperly(ByteString compressed) {
        ByteBuffer bytes = compressed.substring(HEADER).asReadOnlyByteBuffer();
        while (true) {
            int token = Byte.toUnsignedInt(bytes.get());
            int literals = readLength(bytes, token >>> 4);
            if (literals >= bytes.remaining()) {
                return literals >= LAST_LITERALS;
            }
            // The offset and the length of a match follow the literals.
            bytes.position(bytes.position() + literals + Short.BYTES);
            readLength(bytes, token & LONG_LENGTH);
        }
    }

    private static int readLength(ByteBuffer bytes, int inToken) {
        int length = inToken;
        for (boolean continues = inToken == LONG_LENGTH; continues; ) {
            int part = Byte.toUnsignedInt(bytes.get());
            length += part;
            continues = part == 0xff;
        }
        return length;
    }

    private static String mismatch(byte[] message) {
        return "the compressed bytes do not expand to the declared " + message.length + " bytes";
    }
}
