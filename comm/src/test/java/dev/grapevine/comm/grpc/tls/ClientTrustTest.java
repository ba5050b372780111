package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.comm.grpc.TestCa;
import java.security.cert.X509Certificate;
import java.util.Collections;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class ClientTrustTest {
    private final TestCa ca = new TestCa("ca");
    private final ClientTrust trust = new ClientTrust(true, ca.trust().clients());
    private final X509Certificate own = ca.issue("127.0.0.1").chain().get(0);

    @Test
    void readsNoMoreOfAStrangersCertificatesThanHonestOnesHave() throws Exception {
        check(1);

        assertThatThrownBy(() -> check(ClientTrust.MAX_BYTES / 100)).hasMessageContaining("the limit is");
    }

    private void check(int certificates) throws Exception {
        trust.checkClientTrusted(
                Collections.nCopies(certificates, own).toArray(X509Certificate[]::new), "EC", (SSLEngine) null);
    }
}
