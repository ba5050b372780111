package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.msp.Organisation.identity;
import static dev.grapevine.crypto.msp.Organisation.role;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.proto.Rejection;
import java.util.List;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPPrincipal.Classification;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.OrganizationUnit;
import org.junit.jupiter.api.Test;

class PrincipalsTest {
    private final Organisation organisation = new Organisation();
    private final IssuedCertificate peer = organisation.authority().issueIdentity("peer", NodeRole.PEER);
    private final Identity member = identity(organisation.msp(), peer);

    private static MSPPrincipal principal(Classification kind, ByteString content) {
        return MSPPrincipal.newBuilder()
                .setPrincipalClassification(kind)
                .setPrincipal(content)
                .build();
    }

    private Identity under(MspVersion version) {
        return identity(organisation.setUp(version, config -> config).value(), peer);
    }

    @Test
    void aRevokedMemberSatisfiesNeitherItsOwnIdentityNorItsUnit() {
        ByteString list = Revocation.list(organisation.authority(), List.of(peer));
        Identity revoked = identity(
                organisation
                        .setUp(MspVersion.V1_4_3, config -> config.addRevocationList(list))
                        .value(),
                peer);
        OrganizationUnit unit = OrganizationUnit.newBuilder()
                .setMspIdentifier(Organisation.ID.name())
                .setOrganizationalUnitIdentifier("peer")
                .setCertifiersIdentifier(member.organizationalUnits().get(0).certifiers())
                .build();

        for (MSPPrincipal principal : List.of(
                principal(Classification.IDENTITY, member.serialized()),
                principal(Classification.ORGANIZATION_UNIT, unit.toByteString()))) {
            assertThat(member.satisfies(principal)).isEmpty();
            assertThat(revoked.satisfies(principal)).map(Rejection::reason).contains("revoked-identity");
        }
    }

    @Test
    void anonymityExistsFromVersion13On() {
        MSPPrincipal nominal = principal(Classification.ANONYMITY, ByteString.EMPTY);

        assertThat(under(MspVersion.V1_3).satisfies(nominal)).isEmpty();
        assertThat(under(MspVersion.V1_1).satisfies(nominal))
                .map(Rejection::reason)
                .contains("unknown-principal");
    }

    @Test
    void aMissingRoleIsRefusedInFabricsWords() {
        assertThat(member.satisfies(role(MSPRoleType.ADMIN)).orElseThrow().detail())
                .startsWith("The identity is not an admin under this MSP [Org1MSP]")
                .endsWith("The identity does not contain OU [ADMIN], MSP: [Org1MSP]");
        assertThat(under(MspVersion.V1_0)
                        .satisfies(role(MSPRoleType.PEER))
                        .orElseThrow()
                        .detail())
                .startsWith("The identity is not a [PEER] under this MSP [Org1MSP]")
                .endsWith("NodeOUs not activated. Cannot tell apart identities.");
    }
}
