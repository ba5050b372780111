package dev.grapevine.base.large;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ConcatenationTest {
    @Test
    void keepsTheOrderOfCopiedAndSharedPieces() {
        Random random = new Random(1);
        Concatenation joined = new Concatenation();
        List<ByteString> pieces = new ArrayList<>();
        for (int count = 0; count < 3000; count++) {
            byte[] piece = new byte[random.nextInt(count % 500 == 0 ? 5000 : 400)];
            random.nextBytes(piece);
            pieces.add(ByteString.copyFrom(piece));
            joined.add(pieces.get(count));
        }

        assertThat(joined.toByteString()).isEqualTo(ByteString.copyFrom(pieces));
    }
}
