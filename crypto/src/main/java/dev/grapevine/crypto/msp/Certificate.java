package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.RefusedException;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.interfaces.ECKey;
import java.time.Instant;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;

/** A parsed X.509 certificate, its bytes kept. Equal if the bytes are. */
final class Certificate {
    private final ByteString der;
    /** The part that the issuer has signed, as it came. */
    private final ByteString signed;

    private final org.bouncycastle.asn1.x509.Certificate structure;
    private final @Nullable PublicKey key;
    private final CertificateExtensions extensions;
    private final ByteString subject;
    private final ByteString issuer;
    private final ByteString signature;
    /** The issuer whose signature this certificate was found to bear: each MSP that is asked, and each of its questions, needs to know. */
    private volatile @Nullable Certificate provenIssuer;
    /** Read once, since every signature asks for it and reading a date is slow. */
    private volatile @Nullable Instant notAfter;
    /** A CA keeps its verifier, which becomes faster as it checks the certificates of many members. */
    private volatile @Nullable PayloadVerifier verifier;

    private Certificate(ByteString der) throws RefusedException {
        this.der = der;
        try {
            CertificateForm form = CertificateForm.of(der);
            signed = form.signed();
            structure = org.bouncycastle.asn1.x509.Certificate.getInstance(
                    ASN1Primitive.fromByteArray(form.plain().toByteArray()));
            PublicKeys.demandKnownCurve(structure);
            key = PublicKeys.in(structure.getSubjectPublicKeyInfo());
            extensions = new CertificateExtensions(structure.getTBSCertificate().getExtensions());
            subject = Der.encode(structure.getSubject());
            issuer = Der.encode(structure.getIssuer());
            signature = ByteString.copyFrom(structure.getSignature().getOctets());
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new RefusedException("malformed-certificate", "not an X.509 certificate: " + e.getMessage());
        }
    }

    static Certificate ofDer(ByteString der) throws RefusedException {
        return new Certificate(der);
    }

    /** The certificate in the first PEM block, of whatever type that block says it is. */
    static Certificate ofPem(ByteString pem) throws RefusedException {
        return ofDer(Pem.first(pem)
                .orElseThrow(() -> new RefusedException("malformed-certificate", "there is no PEM block"))
                .content());
    }

    ByteString der() {
        return der;
    }

    /** Canonical PEM. */
    ByteString pem() {
        return Pem.encode("CERTIFICATE", der);
    }

    CertificateExtensions extensions() {
        return extensions;
    }

    /** The subject's name as it is encoded: names are compared by their bytes. */
    ByteString subject() {
        return subject;
    }

    ByteString issuer() {
        return issuer;
    }

    org.bouncycastle.asn1.x500.X500Name subjectName() {
        return structure.getSubject();
    }

    ByteString publicKeyInfo() {
        return Der.encode(structure.getSubjectPublicKeyInfo());
    }

    /** @throws RefusedException if it is of an algorithm that we do not know */
    PublicKey publicKey() throws RefusedException {
        if (key == null) {
            throw new RefusedException(
                    "unsupported-key",
                    this + " has a key of the unknown algorithm "
                            + structure.getSubjectPublicKeyInfo().getAlgorithm().getAlgorithm());
        }
        return key;
    }

    BigInteger serialNumber() {
        return structure.getSerialNumber().getValue();
    }

    Instant notBefore() {
        return structure.getStartDate().getDate().toInstant();
    }

    Instant notAfter() {
        Instant known = notAfter;
        if (known == null) {
            known = structure.getEndDate().getDate().toInstant();
            notAfter = known;
        }
        return known;
    }

    boolean isCa() {
        return extensions.isCa();
    }

    boolean isEcdsaSigned() {
        return SignatureAlgorithms.isEcdsa(signatureAlgorithm());
    }

    private ASN1ObjectIdentifier signatureAlgorithm() {
        return structure.getSignatureAlgorithm().getAlgorithm();
    }

    ByteString signature() {
        return signature;
    }

    /** Why {@code parent} did not issue this certificate (Go's CheckSignatureFrom); returns normally if it did. */
    void demandIssuedBy(Certificate parent) throws RefusedException {
        parent.extensions.demandMaySignCertificates(parent.structure.getVersionNumber());
        if (!SignatureAlgorithms.isSecure(signatureAlgorithm())) {
            throw new RefusedException(
                    "insecure-algorithm", "signed with " + SignatureAlgorithms.name(structure.getSignatureAlgorithm()));
        }
        if (provenIssuer != null && parent.equals(provenIssuer)) {
            return;
        }
        try {
            if (!isSignedBy(parent)) {
                throw new SignatureException("the signature does not match");
            }
            provenIssuer = parent;
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new RefusedException("bad-certificate-signature", "not signed by " + parent + ": " + e.getMessage());
        }
    }

    /** The signature covers the bytes that came, which can be more than the structure holds. */
    private boolean isSignedBy(Certificate parent) throws RefusedException, GeneralSecurityException {
        Optional<EcdsaSignature> canonical =
                EcdsaSignature.parse(signature).filter(parsed -> parsed.toDer().equals(signature));
        if (signatureAlgorithm().equals(X9ObjectIdentifiers.ecdsa_with_SHA256)
                && canonical.isPresent()
                && parent.publicKey() instanceof ECKey key) {
            return parent.verifier()
                    .verify(canonical.get().withLowS(key.getParams().getOrder()).toDer(), signed);
        }
        return SignatureAlgorithms.verify(structure.getSignatureAlgorithm(), parent.publicKey(), signature, signed);
    }

    private PayloadVerifier verifier() throws RefusedException {
        PayloadVerifier known = verifier;
        if (known == null) {
            known = SignatureProvider.bouncyCastle().verifier(publicKey(), HashFamily.SHA2);
            verifier = known;
        }
        return known;
    }

    boolean isSelfSigned() {
        try {
            demandIssuedBy(this);
            return true;
        } catch (RefusedException signedByAnother) {
            return false;
        }
    }

    /** This certificate with its signature, which is of {@code parent}, brought to low S and canonical form. */
    Certificate withLowS(Certificate parent) throws RefusedException {
        if (!(parent.publicKey() instanceof ECKey key)) {
            throw new RefusedException(
                    "bad-certificate-signature", "an ECDSA signature, but the issuer has no such key");
        }
        ByteString lowS = EcdsaSignature.parse(signature())
                .orElseThrow(() -> new RefusedException("bad-certificate-signature", "not an ECDSA signature"))
                .withLowS(key.getParams().getOrder())
                .toDer();
        if (lowS.equals(signature())) {
            return this;
        }
        Certificate same = ofDer(DerCursor.value(
                DerCursor.SEQUENCE,
                signed.concat(Der.encode(structure.getSignatureAlgorithm()))
                        .concat(Der.encode(new DERBitString(lowS.toByteArray())))));
        // Of the two values that s can have in a signature, one is right if and only if the other is.
        same.provenIssuer = provenIssuer;
        return same;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Certificate that && der.equals(that.der);
    }

    @Override
    public int hashCode() {
        return der.hashCode();
    }

    @Override
    public String toString() {
        return Printable.of(structure.getSubject().toString()) + " (serial "
                + serialNumber().toString(16) + ")";
    }
}
