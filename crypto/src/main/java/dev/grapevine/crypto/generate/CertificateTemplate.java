package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.Date;
import java.util.List;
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
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/** A certificate in the making, with a new key. */
final class CertificateTemplate {
    private static final int SERIAL_BITS = 128;
    private static final int AUTHORITY_USES =
            KeyUsage.digitalSignature | KeyUsage.keyEncipherment | KeyUsage.keyCertSign | KeyUsage.cRLSign;

    private final GeneratedKey key;
    private final @Nullable IssuedCertificate issuer;
    private final X509v3CertificateBuilder certificate;

    /** @param issuer null if it signs itself */
    CertificateTemplate(
            X500Name subject, @Nullable IssuedCertificate issuer, Validity validity, RandomGenerator random) {
        this.key = GeneratedKey.from(random);
        this.issuer = issuer;
        this.certificate = new X509v3CertificateBuilder(
                issuer == null ? subject : issuer.holder().getSubject(),
                serial(random),
                Date.from(validity.notBefore()),
                Date.from(validity.notAfter()),
                subject,
                key.publicKeyInfo());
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
                        new SubjectKeyIdentifier(key.identifier().toByteArray()));
    }

    CertificateTemplate member(int keyUsage) {
        return add(Extension.keyUsage, true, new KeyUsage(keyUsage))
                .add(Extension.basicConstraints, true, new BasicConstraints(false));
    }

    CertificateTemplate tls(List<String> alternativeNames) {
        if (!alternativeNames.isEmpty()) {
            GeneralName[] names =
                    alternativeNames.stream().map(CertificateTemplate::name).toArray(GeneralName[]::new);
            add(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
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
        return new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name);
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
        GeneratedKey signer = issuer == null ? key : issuer.key();
        if (issuer != null) {
            add(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifierOf(issuer)));
        }
        return new IssuedCertificate(certificate.build(new DeterministicSigner(signer)), key);
    }
}
