package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A cached identity takes some kilobytes, whatever its client has sent. */
class IdentityCacheTest {
    private final Organisation organisation = new Organisation();
    private final Msp msp = organisation.msp();
    private final ByteString pem = organisation.material.admin().identity().pem();

    @Test
    void aCachedIdentityDoesNotRetainTheRequestThatItCameIn() {
        ByteString serialized = Organisation.serialized(pem);
        byte[] request = Arrays.copyOf(serialized.toByteArray(), 1_000_000);
        Identity identity = msp.deserialize(UnsafeByteOperations.unsafeWrap(request, 0, serialized.size()))
                .value();

        Arrays.fill(request, (byte) 0);

        assertThat(identity.serialized()).isEqualTo(serialized);
        assertThat(msp.deserialize(serialized).value()).isSameAs(identity);
    }

    @Test
    void aPaddedIdentityIsJudgedWithoutBeingCached() {
        ByteString padded = Organisation.serialized(pem.concat(ByteString.copyFromUtf8("x".repeat(20_000))));

        Identity identity = msp.deserialize(padded).value();

        assertThat(identity.validate()).isEmpty();
        assertThat(msp.deserialize(padded).value()).isNotSameAs(identity);
    }
}
