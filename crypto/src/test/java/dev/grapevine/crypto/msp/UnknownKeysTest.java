package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.proto.Rejection;
import java.math.BigInteger;
import java.util.Date;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X962NamedCurves;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Certificates with keys that nobody here can use, as some forks of Fabric issue them. */
class UnknownKeysTest {
    private static final ASN1ObjectIdentifier SM2 = new ASN1ObjectIdentifier("1.2.156.10197.1.301");

    private final Organisation organisation = new Organisation();

    /** The algorithm that the certificate names for its key. */
    private enum Kind {
        UNKNOWN_ALGORITHM,
        SM2_AS_ALGORITHM,
        SM2_AS_CURVE,
        UNKNOWN_CURVE,
        UNNAMED_CURVE;

        private AlgorithmIdentifier algorithm() {
            return switch (this) {
                case UNKNOWN_ALGORITHM ->
                    new AlgorithmIdentifier(
                            new ASN1ObjectIdentifier("1.2.840.10045.2.99"), SECObjectIdentifiers.secp256r1);
                case SM2_AS_ALGORITHM -> new AlgorithmIdentifier(SM2, SM2);
                case SM2_AS_CURVE -> onCurve(SM2);
                case UNKNOWN_CURVE -> onCurve(new ASN1ObjectIdentifier("1.2.3.4"));
                case UNNAMED_CURVE -> onCurve(X962NamedCurves.getByOID(SECObjectIdentifiers.secp256r1));
            };
        }

        private static AlgorithmIdentifier onCurve(ASN1Encodable curve) {
            return new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve);
        }
    }

    @ParameterizedTest
    @EnumSource
    void refuseAMemberByItsName(Kind kind) throws Exception {
        ByteString identity = Organisation.serialized(certified(kind, "CN=odd member"));

        Rejection why = organisation.msp().deserialize(identity).rejection();

        assertThat(why.reason()).isEqualTo("unsupported-key");
        assertThat(why.detail()).contains("odd member");
    }

    @ParameterizedTest
    @EnumSource
    void refuseAnMspThatHasSuchARoot(Kind kind) throws Exception {
        ByteString odd = certified(kind, "CN=odd root");

        Rejection why = organisation
                .setUp(MspVersion.V1_4_3, config -> config.addRootCerts(odd))
                .rejection();

        assertThat(why.reason()).isEqualTo("unsupported-key");
        assertThat(why.detail()).contains("odd root");
    }

    @Test
    void refuseAnMspThatHasSuchAnAdministrator() throws Exception {
        ByteString odd = certified(Kind.UNKNOWN_ALGORITHM, "OU=admin,CN=odd admin");

        assertThat(organisation
                        .setUp(MspVersion.V1_4_3, config -> config.addAdmins(odd))
                        .rejection()
                        .reason())
                .isEqualTo("unsupported-key");
    }

    /** Fabric takes them there: a TLS authority's key is looked at when a certificate is checked against it. */
    @Test
    void areTakenInATlsAuthority() throws Exception {
        ByteString odd = certified(Kind.UNKNOWN_ALGORITHM, "CN=odd TLS root");

        assertThat(organisation
                        .setUp(MspVersion.V1_4_3, config -> config.addTlsRootCerts(odd))
                        .isAccepted())
                .isTrue();
        assertThat(organisation
                        .setUp(MspVersion.V1_4_3, UnaryOperator.identity())
                        .isAccepted())
                .isTrue();
    }

    private ByteString certified(Kind kind, String name) throws Exception {
        IssuedCertificate issuer = organisation.authority().own();
        byte[] point = SubjectPublicKeyInfo.getInstance(
                        issuer.certificate().getPublicKey().getEncoded())
                .getPublicKeyData()
                .getBytes();
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                X500Name.getInstance(
                        issuer.certificate().getSubjectX500Principal().getEncoded()),
                BigInteger.TEN,
                Date.from(Organisation.VALIDITY.notBefore()),
                Date.from(Organisation.VALIDITY.notAfter()),
                new X500Name(name),
                new SubjectPublicKeyInfo(kind.algorithm(), point));
        if (name.contains("root")) {
            org.bouncycastle.asn1.x509.Certificate root = org.bouncycastle.asn1.x509.Certificate.getInstance(
                    issuer.certificate().getEncoded());
            for (ASN1ObjectIdentifier extension :
                    root.getTBSCertificate().getExtensions().getExtensionOIDs()) {
                Extension same = root.getTBSCertificate().getExtensions().getExtension(extension);
                builder.addExtension(same);
            }
        }
        return Pem.encode(
                "CERTIFICATE",
                ByteString.copyFrom(builder.build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .setProvider(new BouncyCastleProvider())
                                .build(issuer.privateKey()))
                        .getEncoded()));
    }
}
