package dev.grapevine.proto.compression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.large.LargeArrays;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressedBytesTest {
    private static final int SIZE = 8000;

    private final byte[] message = repeating(SIZE, 1000);
    private final byte[] compressed = CompressedBytes.compress(message).orElseThrow();

    private static byte[] repeating(int size, int period) {
        byte[] unit = new byte[period];
        new Random(1).nextBytes(unit);
        unit[0] = 0x0a;
        byte[] bytes = new byte[size];
        for (int index = 0; index < size; index++) {
            bytes[index] = unit[index % period];
        }
        return bytes;
    }

    @Test
    void aMessageThatRepeatsItselfShrinksAndReturns() throws Exception {
        assertThat(compressed.length).isLessThan(SIZE / 7);
        assertThat(CompressedBytes.expandedSize(ByteBuffer.wrap(compressed))).isEqualTo(SIZE);
        assertThat(CompressedBytes.expand(compressed)).isEqualTo(message);
        assertThat(CompressedBytes.expand(message)).isSameAs(message);
    }

    @Test
    void aPeerWithoutTheNativeLibraryReadsTheSameFormat() {
        assertThat(LZ4Factory.safeInstance().safeDecompressor().decompress(compressed, 5, compressed.length - 5, SIZE))
                .isEqualTo(message);
    }

    @Test
    void tinyLargeAndRandomMessagesStayAsTheyAre() {
        assertThat(CompressedBytes.compress(repeating(1023, 10))).isEmpty();
        assertThat(CompressedBytes.compress(repeating(LargeArrays.LARGE, 10))).isEmpty();
        assertThat(CompressedBytes.compress(repeating(SIZE, SIZE - 500))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {SIZE - 1, SIZE + 1})
    void aWrongSizeIsRefused(int declared) {
        ByteBuffer.wrap(compressed).putInt(1, declared);
        assertRefused(compressed, "do not expand to the declared " + declared);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 1100, LargeArrays.LARGE, Integer.MAX_VALUE})
    void anIllegalSizeIsRefusedBeforeAnythingIsAllocated(int declared) {
        ByteBuffer.wrap(compressed).putInt(1, declared);
        assertRefused(compressed, "illegal size");
    }

    @Test
    void missingAndTrailingBytesAreRefused() {
        for (int length = 1; length < compressed.length + 20; length++) {
            if (length != compressed.length) {
                assertRefused(Arrays.copyOf(compressed, length), "compressed bytes");
            }
        }
    }

    private static void assertRefused(byte[] bytes, String reason) {
        assertThatThrownBy(() -> CompressedBytes.expand(bytes))
                .isInstanceOf(InvalidProtocolBufferException.class)
                .hasMessageContaining(reason);
    }
}
