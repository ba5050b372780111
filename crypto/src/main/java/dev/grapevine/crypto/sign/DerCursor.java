package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;

/**
 * Reads values of certificates and signatures one after the other as Go does: tags of one byte, definite lengths in their shortest form.
 * Values that are not asked for are not examined.
 */
public final class DerCursor {
    public static final int BOOLEAN = 0x01;
    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int OBJECT_IDENTIFIER = 0x06;
    public static final int SEQUENCE = 0x30;
    public static final int SET = 0x31;

    private static final int LONG_TAG = 0x1f;
    private static final int MOST_ARCS_BYTES = 5;
    private static final int MOST_ARC_BITS = 24;

    private final ByteString bytes;
    private int position;
    private int contentStart;

    public DerCursor(ByteString bytes) {
        this.bytes = bytes;
    }

    public boolean isAtEnd() {
        return position == bytes.size();
    }

    /** Whether the next value has this tag. */
    public boolean isAt(int tag) {
        return !isAtEnd() && nextTag() == tag;
    }

    private int nextTag() {
        return bytes.byteAt(position) & 0xff;
    }

    /** The next value, tag and length included. */
    public ByteString element(int tag) throws RefusedException {
        demand(isAt(tag), "a value is missing, or of another type");
        return element();
    }

    /** The next value, of whatever tag. */
    public ByteString element() throws RefusedException {
        demand(bytes.size() - position >= 2 && (nextTag() & LONG_TAG) != LONG_TAG, "a value is truncated");
        int start = position;
        long length = length(start + 1);
        demand(length <= bytes.size() - contentStart, "a value is truncated");
        position = contentStart + (int) length;
        return bytes.substring(start, position);
    }

    private long length(int at) throws RefusedException {
        int first = bytes.byteAt(at) & 0xff;
        int digits = first < 0x80 ? 0 : first & 0x7f;
        contentStart = at + 1 + digits;
        if (first < 0x80) {
            return first;
        }
        demand(digits >= 1 && digits <= Integer.BYTES && contentStart <= bytes.size(), "a length is malformed");
        long length = 0;
        for (int index = at + 1; index < contentStart; index++) {
            length = (length << Byte.SIZE) | (bytes.byteAt(index) & 0xff);
        }
        demand(length >= 0x80 && length >> (Byte.SIZE * (digits - 1)) != 0, "a length is not in its shortest form");
        return length;
    }

    /** Takes the next value and returns its content. */
    public ByteString content(int tag) throws RefusedException {
        element(tag);
        return bytes.substring(contentStart, position);
    }

    /** Takes the next value and returns a cursor over the values in it. */
    public DerCursor enter(int tag) throws RefusedException {
        return new DerCursor(content(tag));
    }

    /** The next value, an integer; its bytes. */
    public ByteString integer() throws RefusedException {
        ByteString content = content(INTEGER);
        boolean minimal =
                content.size() == 1 || (content.size() > 1 && content.byteAt(0) != (content.byteAt(1) < 0 ? -1 : 0));
        demand(minimal, "a number is not in its shortest form");
        return content;
    }

    /** The next value, an integer of any size. */
    public BigInteger bigInteger() throws RefusedException {
        return new BigInteger(integer().toByteArray());
    }

    /** The next value, an integer of at most 64 bits. */
    public long smallInteger() throws RefusedException {
        BigInteger number = bigInteger();
        demand(number.bitLength() < Long.SIZE, "a number is too large");
        return number.longValue();
    }

    /** The next value, a boolean. */
    public boolean flag() throws RefusedException {
        ByteString content = content(BOOLEAN);
        demand(content.size() == 1 && (content.byteAt(0) == 0 || content.byteAt(0) == -1), "a boolean is malformed");
        return content.byteAt(0) != 0;
    }

    /** The next value, a string of bits, moved to the end of its bytes; the unused ones must be zero. */
    public ByteString bits() throws RefusedException {
        ByteString content = content(BIT_STRING);
        demand(!content.isEmpty(), "a bit string is empty");
        int unused = content.byteAt(0);
        int last = content.byteAt(content.size() - 1);
        boolean clean = content.size() == 1 ? unused == 0 : (last & ((1 << unused) - 1)) == 0;
        demand(unused >= 0 && unused < Byte.SIZE && clean, "a bit string has non-zero padding");
        return unused == 0 ? content.substring(1) : moved(content.substring(1), unused);
    }

    private static ByteString moved(ByteString bits, int by) {
        byte[] moved = new BigInteger(1, bits.toByteArray()).shiftRight(by).toByteArray();
        int size = Math.min(moved.length, bits.size());
        return ByteString.copyFrom(new byte[bits.size() - size])
                .concat(ByteString.copyFrom(moved, moved.length - size, size));
    }

    /** The next value, an object identifier; its bytes. */
    public ByteString identifier() throws RefusedException {
        ByteString content = content(OBJECT_IDENTIFIER);
        demand(!content.isEmpty() && content.byteAt(content.size() - 1) >= 0, "an object identifier is truncated");
        long arc = 0;
        int size = 0;
        for (byte next : content) {
            boolean tooLong = size == MOST_ARCS_BYTES || arc >= 1L << MOST_ARC_BITS;
            demand(!tooLong && !(size == 0 && next == (byte) 0x80), "an object identifier is malformed");
            arc = next < 0 ? (arc << 7) | (next & 0x7f) : 0;
            size = next < 0 ? size + 1 : 0;
        }
        return content;
    }

    /** The next value, an object identifier, in dotted decimal form. */
    public String dottedIdentifier() throws RefusedException {
        StringBuilder text = new StringBuilder();
        int arc = 0;
        for (byte next : identifier()) {
            arc = (arc << 7) | (next & 0x7f);
            if (next >= 0) {
                if (text.isEmpty()) {
                    int first = Math.min(arc / 40, 2);
                    text.append(first);
                    arc -= 40 * first;
                }
                text.append('.').append(arc);
                arc = 0;
            }
        }
        return text.toString();
    }

    /** Writes a value of this tag, a byte, around its content. */
    public static ByteString value(int tag, ByteString content) {
        int size = content.size();
        int digits = size < 0x80 ? 0 : (Integer.SIZE - Integer.numberOfLeadingZeros(size) + 7) / Byte.SIZE;
        byte[] header = new byte[2 + digits];
        header[0] = (byte) tag;
        header[1] = (byte) (digits == 0 ? size : 0x80 | digits);
        for (int index = 0; index < digits; index++) {
            header[2 + index] = (byte) (size >>> (Byte.SIZE * (digits - 1 - index)));
        }
        return ByteString.copyFrom(header).concat(content);
    }

    public static void demand(boolean condition, String otherwise) throws RefusedException {
        if (!condition) {
            throw new RefusedException("malformed-certificate", otherwise);
        }
    }
}
