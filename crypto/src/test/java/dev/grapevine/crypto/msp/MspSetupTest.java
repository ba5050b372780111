package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These configurations are accepted or refused as by Fabric's {@code mspimplsetup.go}. */
class MspSetupTest {
    private final Organisation organisation = new Organisation();
    private final CertificateAuthority root = organisation.authority();

    private String outcome(MspVersion version, Consumer<FabricMSPConfig.Builder> change) {
        Verdict<Msp> msp = organisation.setUp(version, config -> {
            change.accept(config);
            return config;
        });
        return msp.isAccepted() ? "accepted" : msp.rejection().reason();
    }

    @ParameterizedTest
    @CsvSource({"V1_0, unfit-admin", "V1_3, unfit-admin", "V1_4_3, accepted"})
    void aRevokedAdministratorIsRefusedUnlessOnlyItsUnitCounts(MspVersion version, String expected) {
        IssuedCertificate admin = root.issueIdentity("admin", NodeRole.CLIENT);
        ByteString list = Revocation.list(root, List.of(admin));

        assertThat(outcome(version, config -> config.addAdmins(admin.pem()).addRevocationList(list)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"V1_3, incomplete-node-ous", "V1_4_3, accepted"})
    void earlierVersionsNeedUnitsForClientsAndPeers(MspVersion version, String expected) {
        assertThat(outcome(version, config -> config.getFabricNodeOusBuilder().clearClientOuIdentifier()))
                .isEqualTo(expected);
        assertThat(outcome(version, config -> config.getFabricNodeOusBuilder().clearPeerOuIdentifier()))
                .isEqualTo(expected);
    }

    @Test
    void administratorsMustBeNamedIfTheyHaveNoUnit() {
        assertThat(outcome(
                        MspVersion.V1_4_3,
                        config -> config.getFabricNodeOusBuilder().clearAdminOuIdentifier()))
                .isEqualTo("no-admins");
    }

    @Test
    void anIntermediateWithACaBelowItCertifiesNoUnit() {
        CertificateAuthority upper = root.intermediate("org1.test", "upper");
        CertificateAuthority lower = upper.intermediate("org1.test", "lower");

        assertThat(Stream.of(upper, lower)
                        .map(certifier -> outcome(
                                MspVersion.V1_4_3,
                                config -> config.addIntermediateCerts(
                                                upper.own().pem())
                                        .addIntermediateCerts(lower.own().pem())
                                        .getFabricNodeOusBuilder()
                                        .getPeerOuIdentifierBuilder()
                                        .setCertificate(certifier.own().pem()))))
                .containsExactly("inner-authority", "accepted");
    }

    @Test
    void tlsTrustsTheIntermediatesToo() {
        ByteString intermediate = root.intermediate("org1.test", "tls").own().pem();

        Msp msp = organisation
                .setUp(
                        MspVersion.V1_4_3,
                        config -> config.clearTlsRootCerts()
                                .addTlsRootCerts(root.own().pem())
                                .addTlsIntermediateCerts(intermediate))
                .value();

        assertThat(msp.tlsAuthorityPems()).containsExactly(root.own().pem(), intermediate);
    }

    @ParameterizedTest
    @CsvSource({"V1_3, true", "V1_4_3, false"})
    void ofTwoRolesWithOneUnitTheVersionDecidesWhoseCertifierCounts(MspVersion version, boolean isTheClients) {
        CertificateAuthority ofClients = root.intermediate("org1.test", "clients");
        Msp msp = organisation
                .setUp(version, config -> {
                    config.getFabricNodeOusBuilder()
                            .getClientOuIdentifierBuilder()
                            .setOrganizationalUnitIdentifier("peer")
                            .setCertificate(ofClients.own().pem());
                    return config.addIntermediateCerts(ofClients.own().pem());
                })
                .value();

        assertThat(Organisation.identity(msp, ofClients.issueIdentity("member", NodeRole.PEER))
                        .validate()
                        .isEmpty())
                .isEqualTo(isTheClients);
    }
}
