package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.MemoryChain;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuthorisedReaderTest {
    private static final SignedData CLIENT = new SignedData(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);

    private final MemoryChain chain = new MemoryChain();

    private void revoke() {
        chain.refusal = Optional.of(new Rejection("revoked-identity", "it is in the CRL"));
        chain.configSequence = 2;
    }

    @Test
    void aRevocationThatLandsWhileTheStreamOpensIsNoticed() {
        revoke();

        assertThat(new AuthorisedReader(chain, CLIENT, Clock.systemUTC()).mayStay())
                .isFalse();
    }

    @Test
    void aRefusalLasts() {
        AuthorisedReader reader = new AuthorisedReader(chain, CLIENT, Clock.systemUTC());
        assertThat(reader.mayStay()).isTrue();

        revoke();

        assertThat(reader.mayStay()).isFalse();
        assertThat(reader.mayStay()).isFalse();
    }
}
