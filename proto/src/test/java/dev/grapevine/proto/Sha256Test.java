package dev.grapevine.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import org.junit.jupiter.api.Test;

class Sha256Test {
    private static final ByteString ABC = ByteString.copyFromUtf8("abc");
    private static final ByteString DIGEST =
            Hex.parse("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");

    @Test
    void aFailedDigestLeavesNothingForTheNext() {
        assertThatNullPointerException().isThrownBy(() -> Sha256.of(ABC, null));

        assertThat(Sha256.of(ABC.substring(0, 1), ABC.substring(1))).isEqualTo(DIGEST);
    }

    @Test
    void contentMayComputeOtherDigests() {
        ByteString outer = Sha256.ofWritten(output -> {
            ABC.writeTo(output);
            assertThat(Sha256.of(ABC)).isEqualTo(DIGEST);
        });

        assertThat(outer).isEqualTo(DIGEST);
    }
}
