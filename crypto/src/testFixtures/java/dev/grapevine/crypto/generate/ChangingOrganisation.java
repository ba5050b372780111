package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;

/** An organisation that was founded a month ago, and the edits of a channel group by which it changes its MSP. */
public final class ChangingOrganisation {
    private final String name;
    private final Random random;
    private final Validity founded = Validity.startingNow(Instant.now().minus(Duration.ofDays(30)));
    private final OrganisationMaterial material;
    private final CertificateAuthority nextCa;

    public ChangingOrganisation(String name) {
        this.name = name;
        this.random = new Random(name.hashCode());
        String domain = name.toLowerCase(Locale.ROOT) + ".example";
        this.material = OrganisationMaterial.generate(OrganisationSpec.peers(name, domain, 1), founded, random);
        this.nextCa = CertificateAuthority.root(domain, "ca2." + domain, SubjectTemplate.defaults(), founded, random);
    }

    public String name() {
        return name;
    }

    public String mspId() {
        return material.customaryMspId().name();
    }

    public OrganisationMaterial material() {
        return material;
    }

    /** A second root CA, which is not in the MSP at first. */
    public CertificateAuthority nextCa() {
        return nextCa;
    }

    public IssuedCertificate admin() {
        return material.admin().identity();
    }

    public IssuedCertificate client() {
        return material.users().get(0).identity();
    }

    public IssuedCertificate peer() {
        return material.nodes().get(0).identity();
    }

    /** Returns the identity of a certificate from either CA. */
    public SigningIdentity signer(IssuedCertificate certificate) {
        FabricMSPConfig.Builder both = profile().msp().toBuilder();
        trust(both, List.of(material.authority().own().pem(), nextCa.own().pem()));
        SignatureProvider provider = SignatureProvider.bouncyCastle();
        return certificate
                .signingIdentity(Msp.of(both.build(), MspVersion.V3_0, provider).value(), provider)
                .value();
    }

    public ChannelProfile.Organisation profile() {
        return ChannelProfile.Organisation.ofPeers(name, material.mspConfig(material.customaryMspId()));
    }

    public UnaryOperator<ConfigGroup> joins() {
        ChannelProfile alone = ChannelProfile.of(
                new ChannelId("alone"),
                List.of(profile()),
                List.of(ChannelProfile.Organisation.ofOrderers(
                        "Orderers", profile().msp())),
                founded.notBefore());
        ChannelConfig config = ChannelConfig.ofBlock(GenesisBlock.of(alone), SignatureProvider.bouncyCastle())
                .value();
        return ConfigEdits.with(name, ConfigEdits.organisation(config.message().getChannelGroup(), name));
    }

    /** Applies an edit to the organisation's group. */
    public UnaryOperator<ConfigGroup> edits(UnaryOperator<ConfigGroup> edit) {
        return ConfigEdits.in("Application", ConfigEdits.in(name, edit));
    }

    public UnaryOperator<ConfigGroup> editsMsp(Consumer<FabricMSPConfig.Builder> edit) {
        return edits(ConfigEdits.msp(edit));
    }

    /** Makes these the root CAs, and lets each of them issue all roles. */
    public UnaryOperator<ConfigGroup> trusts(ByteString... roots) {
        return editsMsp(msp -> trust(msp, List.of(roots)));
    }

    private static void trust(FabricMSPConfig.Builder msp, List<ByteString> roots) {
        msp.clearRootCerts().addAllRootCerts(roots);
        for (NodeRole role : NodeRole.values()) {
            FabricOUIdentifier unit =
                    (FabricOUIdentifier) msp.getFabricNodeOus().getField(role.field());
            msp.getFabricNodeOusBuilder()
                    .setField(role.field(), unit.toBuilder().clearCertificate().build());
        }
    }

    public ByteString root() {
        return material.authority().own().pem();
    }

    /** Returns a new certificate for the root CA's name and key, which begins so long after the first one. */
    public ByteString renewedRoot(Duration later) {
        IssuedCertificate old = material.authority().own();
        Validity validity =
                new Validity(founded.notBefore().plus(later), founded.notAfter().plus(Duration.ofDays(365)));
        return new CertificateTemplate(
                        old.holder().getSubject(), old.key(), old.key().publicKeyInfo(), null, validity, random)
                .authority()
                .issue()
                .pem();
    }

    /** Returns the root CA's certificate as a tool renews it that computes the subject key identifier in another way. */
    public ByteString rootWithAnotherKeyIdentifier() throws IOException {
        IssuedCertificate old = material.authority().own();
        X509v3CertificateBuilder renewed = new X509v3CertificateBuilder(old.holder())
                .replaceExtension(
                        Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[] {1, 2, 3}));
        return new IssuedCertificate(renewed.build(new DeterministicSigner(old.key())), old.key()).pem();
    }

    public UnaryOperator<ConfigGroup> revokes(IssuedCertificate certificate) {
        return ConfigEdits.revocations(name, Revocation.list(material.authority(), List.of(certificate)));
    }
}
