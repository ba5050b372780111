package dev.grapevine.ledger.state;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Hex;
import org.junit.jupiter.api.Test;

class HeightTest {
    @Test
    void hasTheBytesOfFabric() {
        assertThat(Hex.of(new Height(1, 0).toBytes())).isEqualTo("010100");
        assertThat(Hex.of(new Height(5, 300).toBytes())).isEqualTo("010502012c");
        assertThat(Hex.of(new Height(0, 0).toBytes())).isEqualTo("0000");
    }

    @Test
    void readsWhatItWrites() {
        forAll(inputs -> {
            long block = inputs.longValue();
            long transaction = inputs.longValue();
            Height height = new Height(block, transaction);

            assertThat(Height.parse(height.toBytes())).isEqualTo(height);
        });
    }

    @Test
    void answersAnyBytesWithAVersionOrARefusal() {
        forAll(inputs -> {
            byte[] bytes = inputs.bytes();
            try {
                assertThat(Height.parse(ByteString.copyFrom(bytes))).isNotNull();
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageContaining("version");
            }
        });
    }

    @Test
    void refusesBytesBehindTheVersion() {
        assertThatThrownBy(() -> Height.parse(Hex.parse("0101000000"))).isInstanceOf(IllegalArgumentException.class);
    }
}
