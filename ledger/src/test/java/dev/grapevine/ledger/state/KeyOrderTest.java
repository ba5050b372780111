package dev.grapevine.ledger.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class KeyOrderTest {
    @Property(tries = 500)
    void isProtobufsUnsignedOrder(
            @ForAll byte[] common, @ForAll @Size(max = 2) byte[] oneEnd, @ForAll @Size(max = 2) byte[] otherEnd) {
        ByteString one = ByteString.copyFrom(common).concat(ByteString.copyFrom(oneEnd));
        ByteString other = ByteString.copyFrom(common).concat(ByteString.copyFrom(otherEnd));

        assertThat(Integer.signum(KeyOrder.BYTES.compare(one, other)))
                .isEqualTo(Integer.signum(
                        ByteString.unsignedLexicographicalComparator().compare(one, other)));
    }
}
