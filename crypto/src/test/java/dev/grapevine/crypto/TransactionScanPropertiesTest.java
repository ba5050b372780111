package dev.grapevine.crypto;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Inputs;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The scan against a model of the rule that shares nothing with it: parse as Go does, serialise as Go does, compare. */
class TransactionScanPropertiesTest {
    @Test
    void agreesWithParsingAndSerialisingAsGoDoes() {
        forAll(20_000, inputs -> {
            byte[] entry = entry(inputs);
            assertThat(TransactionScan.isWellFormed(ByteString.copyFrom(entry)))
                    .isEqualTo(GoEnvelope.survivesRoundTrip(entry));
        });
    }

    @Test
    void agreesOnArbitraryBytesToo() {
        forAll(5_000, inputs -> {
            byte[] entry = inputs.bytes();
            assertThat(TransactionScan.isWellFormed(ByteString.copyFrom(entry)))
                    .isEqualTo(GoEnvelope.survivesRoundTrip(entry));
        });
    }

    @Test
    void readsAnyHeaderWithoutFailing() {
        forAll(5_000, inputs -> {
            byte[] entry = entry(inputs);
            assertThat(TransactionHeader.of(ByteString.copyFrom(entry))).isNotNull();
        });
    }

    /** Mostly an envelope of the right form, then anything, then perhaps a few bytes overwritten. */
    private static byte[] entry(Inputs inputs) {
        return inputs.composed(() -> {
            boolean regular = inputs.oneOf(List.of(true, true, true, true, false));
            List<byte[]> head =
                    regular ? List.of(bytesField(1, 1), bytesField(2, 1)) : inputs.list(0, 3, () -> anyField(inputs));
            List<byte[]> tail = inputs.list(0, 4, () -> anyField(inputs));
            boolean mutated = inputs.oneOf(List.of(false, false, true));
            List<Integer> overwritten = mutated ? inputs.list(0, 2, () -> inputs.integer(0, 1 << 20)) : List.of();
            return assemble(head, tail, overwritten);
        });
    }

    private static byte[] assemble(List<byte[]> head, List<byte[]> tail, List<Integer> overwritten) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        head.forEach(out::writeBytes);
        tail.forEach(out::writeBytes);
        byte[] entry = out.toByteArray();
        for (int mutation : overwritten) {
            if (entry.length > 0) {
                entry[(mutation >> 8) % entry.length] = (byte) mutation;
            }
        }
        return entry;
    }

    private static byte[] anyField(Inputs inputs) {
        int number =
                inputs.oneOf(List.of(1, 1, 2, 2, 3, 4, 15, 16, 2047, (1 << 29) - 1, 1 << 29, Integer.MAX_VALUE, 0));
        int type = inputs.oneOf(List.of(0, 1, 2, 2, 2, 3, 3, 4, 5, 6, 7));
        List<Integer> paddings = List.of(0, 0, 0, 0, 1, 2);
        return field(number, type, inputs.oneOf(paddings), inputs.oneOf(paddings), inputs.integer(0, 3));
    }

    private static byte[] field(int number, int type, int tagPadding, int valuePadding, int content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        varint(out, ((long) number << 3) | type, tagPadding);
        switch (type) {
            case 0 -> varint(out, content == 3 ? -1L : content, valuePadding);
            case 1 -> out.writeBytes(new byte[8]);
            case 2 -> {
                varint(out, content, valuePadding);
                out.writeBytes(new byte[content]);
            }
            case 3 -> {
                for (int inner = 0; inner < content; inner++) {
                    out.writeBytes(field(inner + 1, inner == 0 ? 3 : 0, valuePadding, tagPadding, inner));
                }
                varint(out, ((long) number << 3) | 4, valuePadding);
            }
            case 5 -> out.writeBytes(new byte[4]);
            default -> {
                // The tag alone.
            }
        }
        return out.toByteArray();
    }

    private static byte[] bytesField(int number, int length) {
        return field(number, 2, 0, 0, length);
    }

    private static void varint(ByteArrayOutputStream out, long value, int padding) {
        List<Integer> groups = new ArrayList<>();
        long rest = value;
        do {
            groups.add((int) (rest & 0x7f));
            rest >>>= 7;
        } while (rest != 0);
        for (int extra = 0; extra < padding; extra++) {
            groups.add(0);
        }
        for (int index = 0; index < groups.size(); index++) {
            out.write(groups.get(index) | (index < groups.size() - 1 ? 0x80 : 0));
        }
    }
}
