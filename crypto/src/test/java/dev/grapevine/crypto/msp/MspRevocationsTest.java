package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.msp.Organisation.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.proto.Rejection;
import java.util.List;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.junit.jupiter.api.Test;

/** A running node compares the CRLs of its MSP with newer ones, and adds those. */
class MspRevocationsTest {
    private final Organisation organisation = new Organisation();
    private final Msp plain = organisation.msp();
    private final IssuedCertificate stolen = organisation.authority().issueIdentity("stolen", NodeRole.PEER);
    private final ByteString list = Revocation.list(organisation.authority(), List.of(stolen));
    private final Msp strict = plain.alsoRevoking(List.of(list)).value();

    @Test
    void anAddedListRevokesAnIdentityThatTheEarlierMspHasAccepted() {
        Identity known = identity(plain, stolen);

        assertThat(known.validate()).isEmpty();
        assertThat(strict.deserialize(known).value().validate())
                .map(Rejection::reason)
                .contains("revoked-identity");
    }

    @Test
    void aListThatRevokesNobodyNewIsNotAdded() {
        assertThat(strict.revocationLists()).hasSize(1);
        assertThat(strict.alsoRevoking(strict.revocationLists()).value()).isSameAs(strict);
    }

    @Test
    void anMspCoversOnlyAnEqualOneThatRevokesNoMore() {
        Msp withoutTls = organisation
                .setUp(MspVersion.V1_4_3, FabricMSPConfig.Builder::clearTlsRootCerts)
                .value();

        assertThat(strict.covers(plain)).isTrue();
        assertThat(plain.covers(strict)).isFalse();
        assertThat(plain.covers(withoutTls)).isFalse();
    }

    @Test
    void aListOfAForeignCaIsReportedAndNeedsNoCover() {
        ByteString foreign =
                Revocation.list(organisation.authority().intermediate("org1.test", "unlisted"), List.of(stolen));

        Msp misled = plain.alsoRevoking(List.of(foreign)).value();

        assertThat(misled.ignoredCrl().orElseThrow()).contains("no CA of the MSP has signed it");
        assertThat(strict.ignoredCrl()).isEmpty();
        assertThat(plain.covers(misled)).isTrue();
    }
}
