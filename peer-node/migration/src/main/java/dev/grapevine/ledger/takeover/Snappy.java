package dev.grapevine.ledger.takeover;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;

/** Unpacks Snappy's raw format, in which LevelDB stores the blocks of its tables. */
final class Snappy {
    private static final int LITERAL = 0;
    private static final int NEAR_COPY = 1;
    private static final int COPY = 2;
    /** A literal's tag holds its length less one up to here; beyond, it says how many bytes hold that. */
    private static final int LONGEST_IN_TAG = 59;

    /** The densest element is a copy of 64 bytes, which takes three. */
    private static final int HIGHEST_RATIO = 22;

    private Snappy() {}

    /** @throws IOException if the bytes are not in that format, or do not expand to the size that they declare */
    static byte[] unpack(byte[] packed) throws IOException {
        CodedInputStream input = CodedInputStream.newInstance(packed);
        int size = input.readRawVarint32();
        if (size < 0 || size / HIGHEST_RATIO > packed.length) {
            throw new IOException("a compressed block of " + packed.length + " bytes declares the size " + size);
        }
        byte[] output = new byte[size];
        try {
            if (expand(input, output) < size) {
                throw new IOException("a compressed block is shorter than it declares");
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IOException("a compressed block refers to bytes outside itself", e);
        }
        return output;
    }

    /** Returns the number of bytes written. */
    private static int expand(CodedInputStream input, byte[] output) throws IOException {
        int end = 0;
        while (!input.isAtEnd()) {
            int tag = littleEndian(input, 1);
            int kind = tag & 3;
            int rest = tag >> 2;
            if (kind == LITERAL) {
                int length = 1 + (rest <= LONGEST_IN_TAG ? rest : littleEndian(input, rest - LONGEST_IN_TAG));
                System.arraycopy(input.readRawBytes(length), 0, output, end, length);
                end += length;
            } else {
                int length = kind == NEAR_COPY ? 4 + (rest & 7) : 1 + rest;
                int distance = kind == NEAR_COPY
                        ? ((rest >> 3) << Byte.SIZE) | littleEndian(input, 1)
                        : littleEndian(input, kind == COPY ? 2 : 4);
                if (distance <= 0) {
                    throw new IOException("a compressed block copies from the distance " + distance);
                }
                // Byte by byte, since a copy may overlap what it writes.
                for (int stop = end + length; end < stop; end++) {
                    output[end] = output[end - distance];
                }
            }
        }
        return end;
    }

    private static int littleEndian(CodedInputStream input, int bytes) throws IOException {
        int value = 0;
        for (int place = 0; place < bytes; place++) {
            value |= Byte.toUnsignedInt(input.readRawByte()) << (place * Byte.SIZE);
        }
        return value;
    }
}
