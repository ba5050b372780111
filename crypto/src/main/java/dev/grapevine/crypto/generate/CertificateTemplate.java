package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/** A certificate in the making, with a new key or with that of a request. */
final class CertificateTemplate {
    private static final int SERIAL_BITS = 128;
    private static final int AUTHORITY_USES =
            KeyUsage.digitalSignature | KeyUsage.keyEncipherment | KeyUsage.keyCertSign | KeyUsage.cRLSign;

    private final @Nullable GeneratedKey key;
    private final SubjectPublicKeyInfo publicKey;
    private final @Nullable IssuedCertificate issuer;
    private final X509v3CertificateBuilder certificate;

    /** @param issuer null if it signs itself */
    CertificateTemplate(
            X500Name subject, @Nullable IssuedCertificate issuer, Validity validity, RandomGenerator random) {
        this(subject, GeneratedKey.from(random), issuer, validity, random);
    }

    private CertificateTemplate(
            X500Name subject,
            GeneratedKey key,
            @Nullable IssuedCertificate issuer,
            Validity validity,
            RandomGenerator random) {
        this(subject, key, key.publicKeyInfo(), issuer, validity, random);
    }

    /** @param key null if only the subject has the private key */
    CertificateTemplate(
            X500Name subject,
            @Nullable GeneratedKey key,
            SubjectPublicKeyInfo publicKey,
            @Nullable IssuedCertificate issuer,
            Validity validity,
            RandomGenerator random) {
        this.key = key;
        this.publicKey = publicKey;
        this.issuer = issuer;
        this.certificate = new X509v3CertificateBuilder(
                issuer == null ? subject : issuer.holder().getSubject(),
                serial(random),
                Date.from(validity.notBefore()),
                Date.from(validity.notAfter()),
                subject,
                publicKey);
    }

    private GeneratedKey key() {
        return Objects.requireNonNull(key, "only the subject has the private key");
    }

    private static BigInteger serial(RandomGenerator random) {
        byte[] bytes = new byte[SERIAL_BITS / Byte.SIZE];
        random.nextBytes(bytes);
        return new BigInteger(1, bytes).max(BigInteger.ONE);
    }

    CertificateTemplate authority() {
        return add(Extension.keyUsage, true, new KeyUsage(AUTHORITY_USES))
                .add(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                    KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth
                }))
                .add(Extension.basicConstraints, true, new BasicConstraints(true))
                .add(
                        Extension.subjectKeyIdentifier,
                        false,
                        new SubjectKeyIdentifier(key().identifier().toByteArray()));
    }

    CertificateTemplate member(int keyUsage) {
        return add(Extension.keyUsage, true, new KeyUsage(keyUsage))
                .add(Extension.basicConstraints, true, new BasicConstraints(false));
    }

    /** Adds the extensions that Fabric CA's certificates have in addition to cryptogen's. */
    CertificateTemplate enrolled(Enrollment enrollment) {
        add(Extension.subjectKeyIdentifier, false, new BcX509ExtensionUtils().createSubjectKeyIdentifier(publicKey));
        return enrollment.attributes().isEmpty() ? this : raw(CertificateAuthority.ATTRIBUTES, enrollment.attributes());
    }

    CertificateTemplate named(List<String> alternativeNames) {
        GeneralName[] names =
                alternativeNames.stream().map(CertificateTemplate::name).toArray(GeneralName[]::new);
        return names.length == 0 ? this : named(new GeneralNames(names));
    }

    CertificateTemplate named(GeneralNames alternativeNames) {
        return add(Extension.subjectAlternativeName, false, alternativeNames);
    }

    CertificateTemplate tls(List<String> alternativeNames) {
        named(alternativeNames);
        return add(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
        }));
    }

    /** Adds an extension whose value is not ASN.1. */
    CertificateTemplate raw(String oid, ByteString value) {
        try {
            certificate.addExtension(new ASN1ObjectIdentifier(oid), false, value.toByteArray());
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("encoding to memory cannot fail", e);
        }
    }

    private static GeneralName name(String name) {
        int textual = name.contains("@") ? GeneralName.rfc822Name : GeneralName.dNSName;
        return new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : textual, name);
    }

    private CertificateTemplate add(ASN1ObjectIdentifier oid, boolean critical, ASN1Encodable value) {
        try {
            certificate.addExtension(oid, critical, value);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("encoding to memory cannot fail", e);
        }
    }

    /** Tools differ in how they compute it, so it is taken from the authority's certificate. */
    private static byte[] identifierOf(IssuedCertificate authority) {
        SubjectKeyIdentifier stated =
                SubjectKeyIdentifier.fromExtensions(authority.holder().getExtensions());
        return stated == null ? authority.key().identifier().toByteArray() : stated.getKeyIdentifier();
    }

    IssuedCertificate issue() {
        return new IssuedCertificate(sign(), key());
    }

    X509CertificateHolder sign() {
        GeneratedKey signer = issuer == null ? key() : issuer.key();
        if (issuer != null) {
            add(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifierOf(issuer)));
        }
        return certificate.build(new DeterministicSigner(signer));
    }
}
