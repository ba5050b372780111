package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Random;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.Arrays;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Capability;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.junit.jupiter.api.Test;

/** Libraries disagree about Ed25519 signatures that involve points of small order. The expected codes are those of a Go peer. */
class Ed25519EndorsementTest {
    private static final MspId MSP = new MspId("EdwardsMSP");
    private static final Validity VALIDITY = Validity.startingNow(Instant.parse("2026-11-21T00:00:00Z"));
    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
    private static final ByteString NEUTRAL = ByteString.fromHex("01" + "00".repeat(31));
    private static final ByteString BASE = ByteString.fromHex("58" + "66".repeat(31));
    /** The base point plus the point of order two. */
    private static final ByteString SHIFTED_BASE = ByteString.fromHex("95" + "99".repeat(31));

    private final HandmadeChannel channel = new HandmadeChannel();
    private final OrganisationMaterial organisation = OrganisationMaterial.generate(
            OrganisationSpec.peers("Edwards", "edwards.example", 1), VALIDITY, new Random(1));

    @Test
    void theBytesOfRMustMatchAndAnyKeyIsAllowed() throws Exception {
        ApplicationPolicy policy = ApplicationPolicy.newBuilder()
                .setSignaturePolicy(
                        SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(MSP.name(), MSPRoleType.PEER))))
                .build();
        channel.with("cc", policy, CollectionConfigPackage.getDefaultInstance());
        assertThat(channel.codes(channel.configuration(this::withV3AndTheOrganisation)))
                .containsExactly(VALID);

        assertThat(channel.codes(
                        endorsed(BASE, 1, BASE),
                        endorsed(BASE, 1, NEUTRAL),
                        endorsed(BASE, 1, SHIFTED_BASE),
                        endorsed(NEUTRAL, 0, BASE)))
                .containsExactly(VALID, ENDORSEMENT_POLICY_FAILURE, ENDORSEMENT_POLICY_FAILURE, VALID);
    }

    private ConfigGroup withV3AndTheOrganisation(ConfigGroup root) {
        Capabilities capabilities = Capabilities.newBuilder()
                .putCapabilities("V3_0", Capability.getDefaultInstance())
                .build();
        ConfigGroup group = ConfigGroup.newBuilder()
                .setModPolicy("Admins")
                .putValues(
                        "MSP",
                        value(MSPConfig.newBuilder()
                                .setConfig(organisation.mspConfig(MSP).toByteString())
                                .build()))
                .build();
        return root.toBuilder()
                .putValues("Capabilities", value(capabilities))
                .putGroups(
                        "Application",
                        root.getGroupsOrThrow("Application").toBuilder()
                                .putGroups("Edwards", group)
                                .build())
                .build();
    }

    private static ConfigValue value(Message content) {
        return ConfigValue.newBuilder()
                .setValue(content.toByteString())
                .setModPolicy("Admins")
                .build();
    }

    private Envelope endorsed(ByteString key, int secret, ByteString r) throws Exception {
        IssuedCertificate ca = organisation.authority().own();
        byte[] certificate = new X509v3CertificateBuilder(
                        X500Name.getInstance(
                                ca.certificate().getSubjectX500Principal().getEncoded()),
                        BigInteger.TEN,
                        Date.from(VALIDITY.notBefore()),
                        Date.from(VALIDITY.notAfter()),
                        new X500Name("OU=peer"),
                        new SubjectPublicKeyInfo(
                                new AlgorithmIdentifier(EdECObjectIdentifiers.id_Ed25519), key.toByteArray()))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(ca.privateKey()))
                .getEncoded();
        ByteString serialized = SerializedIdentity.newBuilder()
                .setMspid(MSP.name())
                .setIdBytes(Pem.encode("CERTIFICATE", ByteString.copyFrom(certificate)))
                .build()
                .toByteString();
        return channel.draft("cc", ChaincodeChanges.of("cc").write("key", "value"))
                .endorsedBy(List.of(new Endorser(MSP, serialized, key, secret, r)));
    }

    /** Signs with the nonce 1, whose honest R is the base point, and presents the given R. */
    private record Endorser(MspId mspId, ByteString serialized, ByteString key, int secret, ByteString r)
            implements SigningIdentity {
        @Override
        public PkiId pkiId() {
            return new PkiId(Sha256.of(serialized));
        }

        @Override
        public ByteString sign(ByteString payload) {
            byte[] input = r.concat(key).concat(payload).toByteArray();
            byte[] hash = new byte[64];
            SHA512Digest digest = new SHA512Digest();
            digest.update(input, 0, input.length);
            digest.doFinal(hash, 0);
            BigInteger s = new BigInteger(1, Arrays.reverse(hash))
                    .multiply(BigInteger.valueOf(secret))
                    .add(BigInteger.ONE)
                    .mod(ORDER);
            return r.concat(ByteString.copyFrom(Arrays.copyOf(Arrays.reverse(s.toByteArray()), 32)));
        }
    }
}
