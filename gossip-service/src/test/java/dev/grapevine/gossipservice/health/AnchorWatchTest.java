package dev.grapevine.gossipservice.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.TestCa;
import dev.grapevine.proto.Endpoint;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnchorWatchTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            peer0.test:7051, *.test,     peer1.test:7051, true
            10.0.0.5:7051,   peer0.test, peer1.test:7051, true
            10.0.0.5:7051,   peer0.test, peer0.test:7051, false
            10.0.0.5:8051,   peer0.test, peer1.test:7051, false
            10.0.0.5:7051,   *.test,     peer1.test:7051, false
            10.0.0.5:7051,   peer2.test, peer1.test:7051, false
            """)
    void aPeerRecognisesItselfAsAnAnchor(String address, String certified, String sibling, boolean isAnchor) {
        X509Certificate tls = new TestCa("tls-ca").issue(certified).chain().get(0);

        assertThat(AnchorWatch.isThisPeer(
                        new Endpoint("peer0.test", 7051), address, Optional.of(tls), List.of(sibling)))
                .isEqualTo(isAnchor);
    }
}
