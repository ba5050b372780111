package dev.grapevine.proto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.large.Ropes;
import java.util.Random;
import org.hyperledger.fabric.protos.common.BlockData;
import org.junit.jupiter.api.Test;

class RopesTest {
    @Test
    void hasTheSerialisedBytesAndSharesALargeField() {
        byte[] large = new byte[1 << 20];
        new Random(1).nextBytes(large);
        BlockData.Builder data = BlockData.newBuilder();
        for (int size = 1; size < 200_000; size *= 3) {
            data.addData(ByteString.copyFrom(large, size, size));
        }
        BlockData message = data.addData(UnsafeByteOperations.unsafeWrap(large)).build();

        ByteString rope = Ropes.of(message);

        assertThat(rope.equals(message.toByteString())).isTrue();
        large[large.length - 1]++;
        assertThat(rope.byteAt(rope.size() - 1)).isEqualTo(large[large.length - 1]);
    }
}
