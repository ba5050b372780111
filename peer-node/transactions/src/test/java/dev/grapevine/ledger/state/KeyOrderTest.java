package dev.grapevine.ledger.state;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class KeyOrderTest {
    @Test
    void isProtobufsUnsignedOrder() {
        forAll(500, inputs -> {
            byte[] common = inputs.bytes();
            byte[] oneEnd = inputs.bytes(2);
            byte[] otherEnd = inputs.bytes(2);
            ByteString one = ByteString.copyFrom(common).concat(ByteString.copyFrom(oneEnd));
            ByteString other = ByteString.copyFrom(common).concat(ByteString.copyFrom(otherEnd));

            assertThat(Integer.signum(KeyOrder.BYTES.compare(one, other)))
                    .isEqualTo(Integer.signum(
                            ByteString.unsignedLexicographicalComparator().compare(one, other)));
        });
    }
}
