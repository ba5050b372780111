package dev.grapevine.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.time.Instant;
import java.util.Random;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Test;

class ValidIdentityTest {
    /** An MSP validates the first PEM block, whatever its type. The name decides which member is a lease's voter. */
    @Test
    void aMemberCannotTakeTheNameOfASecondCertificate() {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        CertificateAuthority ca = CertificateAuthority.root(
                "org1.test",
                "ca.org1.test",
                SubjectTemplate.defaults(),
                new Validity(start, start.plusSeconds(60)),
                new Random(1));
        ByteString own = Pem.first(ca.issueIdentity("web9", NodeRole.PEER).pem())
                .orElseThrow()
                .content();
        ByteString foreign = ca.issueIdentity("voter1", NodeRole.PEER).pem();
        SerializedIdentity both = SerializedIdentity.newBuilder()
                .setMspid("Org1MSP")
                .setIdBytes(Pem.encode("OTHER", own).concat(foreign))
                .build();

        ValidIdentity identity =
                new ValidIdentity(PkiId.of(both), new MspId("Org1MSP"), both.toByteString(), Instant.MAX);

        assertThat(identity.commonName()).isEqualTo("web9");
    }
}
