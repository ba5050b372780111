package dev.grapevine.cli.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SigningIdentity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates of CAs, CRLs and OUs, mostly without any certificate of a member. */
@Tag("slow")
class CheckMspUpdateTest extends CheckedChannel {
    @Test
    void seesWithoutAnyCertificateThatARenewedRootLocksTheChannel() throws IOException {
        ByteString update = unsigned(ORG2.trusts(ORG2.renewedRoot(Duration.ofDays(29))));

        assertThat(assertResult("HARMFUL", update))
                .contains(
                        "all identities of Org2MSP",
                        "a renewed CA certificate begins only at",
                        "The channel is LOCKED");
        JsonNode json = check(update, "--json").json();
        assertThat(json.get("result").asText()).isEqualTo("harmful");
        assertThat(json.get("changeable").asBoolean()).isFalse();
        assertThat(json.at("/missing_signatures/0/needs").asText()).isEqualTo("'Org2MSP.admin'");
    }

    @Test
    void tellsAFrozenOrganisationFromALockedChannel() throws IOException {
        commit(ORG3.joins());
        UnaryOperator<ConfigGroup> replacement = ORG3.trusts(ORG3.nextCa().own().pem());

        assertThat(assertResult("HARMFUL", unsigned(replacement)))
                .contains("nobody can change /Channel/Application/Org3 and")
                .doesNotContain("LOCKED");
        commit(replacement);
        assertResult("OK", unsigned(ConfigEdits.batchCount(20)));
    }

    @Test
    void letsACaBeRemovedOnceItsMembersHaveMoved() throws IOException {
        ByteString next = ORG2.nextCa().own().pem();
        assertResult("OK", signed(ORG2.trusts(ORG2.root(), next), ADMIN2));
        commit(ORG2.trusts(ORG2.root(), next));
        SigningIdentity newAdmin = ORG2.signer(ORG2.nextCa().issueIdentity("Admin2", NodeRole.ADMIN));

        assertThat(assertResult("HARMFUL", signed(ORG2.trusts(next), ADMIN2))).contains("LOCKED");
        assertThat(assertResult("UNCERTAIN", signed(ORG2.trusts(next), newAdmin)))
                .contains("none of its peers is known");
        name(ORG2, ORG2.nextCa().issueIdentity("peer1", NodeRole.PEER));
        assertThat(assertResult("OK", signed(ORG2.trusts(next), newAdmin)))
                .contains("whether further identities of Org2MSP");
        name(ORG2, ORG2.peer());
        assertThat(assertResult("HARMFUL", signed(ORG2.trusts(next), newAdmin)))
                .contains("peer0.org2.example of Org2MSP becomes invalid", "The channel can still be changed");
    }

    @Test
    void asksForAnAdministratorWhenOneOfTwoCasStopsWorking() throws IOException {
        ByteString next = ORG2.nextCa().own().pem();
        commit(ORG2.trusts(ORG2.root(), next));
        commit(ConfigEdits.anchors("Org1", List.of(7051)), ADMIN1);

        assertHarm("LOCKED", ORG2.trusts(ORG2.renewedRoot(Duration.ofDays(29)), next));
        name(ORG2, ORG2.nextCa().issueIdentity("peer1", NodeRole.PEER));
        assertHarm("name one with --certificate", ORG2.trusts(next));
        name(ORG2, ORG2.nextCa().issueIdentity("Admin2", NodeRole.ADMIN));
        assertResult("OK", unsigned(ORG2.trusts(next)));
    }

    @Test
    void seesThatARenewedRootBesideTheOldOneGivesMembersTwoChains() throws IOException {
        assertThat(assertResult("HARMFUL", unsigned(ORG2.trusts(ORG2.root(), ORG2.renewedRoot(Duration.ZERO)))))
                .contains("all identities of Org2MSP", "two chains", "LOCKED");
        assertThat(assertResult("HARMFUL", unsigned(ORG2.trusts(ORG2.root(), ORG2.renewedRoot(Duration.ofDays(29))))))
                .contains("two chains", "The channel can still be changed");
        assertResult("OK", unsigned(ORG2.trusts(ORG2.root(), ORG2.renewedRoot(Duration.ofDays(3_700)))));
    }

    @Test
    void seesThatAnOuIsBoundToACaWithoutMembers() throws IOException {
        ByteString next = ORG2.nextCa().own().pem();

        assertHarm(
                "LOCKED",
                ORG2.editsMsp(msp -> msp.addRootCerts(next)
                        .getFabricNodeOusBuilder()
                        .getAdminOuIdentifierBuilder()
                        .setCertificate(next)));
        assertHarm(
                "all identities of Org2MSP",
                ORG2.editsMsp(msp -> msp.addRootCerts(next)
                        .addOrganizationalUnitIdentifiersBuilder()
                        .setOrganizationalUnitIdentifier("admin")
                        .setCertificate(next)));
    }

    @Test
    void saysThatACrlMayRevokeTheOnlyAdministrator() throws IOException {
        name(ORG2, ORG2.peer());

        assertUncertain("no administrator is known who stays valid", ORG2.revokes(ORG2.admin()));
        assertThat(assertResult("HARMFUL", signed(ORG2.revokes(ORG2.admin()), ADMIN2)))
                .contains("LOCKED");
    }

    @Test
    void saysThatAReplacedCrlMakesRevokedCertificatesValid() throws IOException {
        commit(ORG2.revokes(ORG2.client()));
        ByteString other = Revocation.list(ORG2.material().authority(), List.of(ORG2.peer()));
        ByteString both = Revocation.list(ORG2.material().authority(), List.of(ORG2.peer(), ORG2.client()));

        assertThat(assertResult("OK", unsigned(ORG2.editsMsp(msp -> msp.setRevocationList(0, other)))))
                .contains("become valid again");
        assertThat(assertResult("OK", unsigned(ORG2.editsMsp(msp -> msp.setRevocationList(0, both)))))
                .doesNotContain("become valid again");
    }

    @Test
    void letsACrlOutliveItsCaAndStillFindsAnIneffectiveOne() throws IOException {
        ByteString next = ORG2.nextCa().own().pem();
        commit(all(List.of(ORG2.revokes(ORG2.client()), ORG2.trusts(ORG2.root(), next))));
        SigningIdentity newAdmin = ORG2.signer(ORG2.nextCa().issueIdentity("Admin2", NodeRole.ADMIN));

        name(ORG2, ORG2.nextCa().issueIdentity("peer1", NodeRole.PEER));
        assertResult("OK", signed(ORG2.trusts(next), newAdmin));
        commit(ORG2.trusts(next), newAdmin);
        ByteString foreign = Revocation.list(ORG1.material().authority(), List.of(ORG1.client()));
        assertHarm("a CRL that revokes nobody", ConfigEdits.revocations("Org2", foreign));
    }

    @Test
    void seesThatAnotherKeyIdentifierOfARootEndsItsRevocations() throws IOException {
        UnaryOperator<ConfigGroup> renewal = ORG2.trusts(ORG2.rootWithAnotherKeyIdentifier());

        assertResult("OK", signed(renewal, ADMIN2));
        commit(ORG2.revokes(ORG2.client()));
        assertHarm("a CRL that revokes nobody", renewal);
    }

    @Test
    void cannotVouchForUnseenTlsCertificatesOrOrderers() throws IOException {
        ByteString next = ORG2.nextCa().own().pem();
        assertOk(ORG2.editsMsp(msp -> msp.addTlsRootCerts(next)));
        commit(ORG2.editsMsp(msp -> msp.addTlsRootCerts(next)));
        name(ORDERERS, ORDERERS.admin());
        ByteString crl = Revocation.list(ORDERERS.material().authority(), List.of(ORDERERS.client()));
        UnaryOperator<ConfigGroup> revocation = ConfigEdits.in(
                "Orderer", ConfigEdits.in("OrdererOrg", ConfigEdits.msp(msp -> msp.addRevocationList(crl))));

        assertUncertain(
                "cannot see who still uses it",
                ORG2.editsMsp(msp -> msp.clearTlsRootCerts().addTlsRootCerts(next)));
        assertUncertain("not all of its orderers are known", revocation);
        name(ORDERERS, NODES.getFirst());
        assertOk(revocation);
    }

    @Test
    void countsOnlyTheTlsCasThatAreValidNow() throws IOException {
        ByteString early = ORG2.renewedRoot(Duration.ofDays(40));
        commit(ORG2.editsMsp(msp -> msp.setTlsRootCerts(0, ORG2.root())));

        assertOk(ORG2.editsMsp(msp -> msp.setTlsRootCerts(0, ORG2.renewedRoot(Duration.ofDays(20)))));
        assertHarm("no TLS certificate of Org2MSP stays trusted", ORG2.editsMsp(msp -> msp.setTlsRootCerts(0, early)));

        ByteString expired = CertificateAuthority.root(
                        "old.example",
                        "tlsca.old.example",
                        SubjectTemplate.defaults(),
                        Validity.startingNow(Instant.EPOCH),
                        new Random(1))
                .own()
                .pem();
        commit(ORG2.editsMsp(msp -> msp.addTlsRootCerts(expired)));
        assertOk(ORG2.editsMsp(msp -> msp.clearTlsRootCerts().addTlsRootCerts(ORG2.root())));
    }

    @Test
    void findsChangesOfAnMspThatHarmItsMembers() throws IOException {
        ByteString crl = Revocation.unattributed(ORG2.material().authority());
        ByteString below =
                ORG2.material().authority().intermediate("org2", "ica").own().pem();
        ByteString other = ORG2.nextCa().own().pem();

        assertHarm("no readable authority key identifier", ConfigEdits.revocations("Org2", crl));
        assertHarm("gets an intermediate CA", ORG2.editsMsp(msp -> msp.addIntermediateCerts(below)));
        assertHarm("no TLS certificate of Org2MSP stays trusted", ORG2.editsMsp(msp -> msp.setTlsRootCerts(0, other)));
        assertHarm(
                "LOCKED",
                ORG2.editsMsp(msp -> msp.getFabricNodeOusBuilder()
                        .getAdminOuIdentifierBuilder()
                        .setOrganizationalUnitIdentifier("boss")));
    }
}
