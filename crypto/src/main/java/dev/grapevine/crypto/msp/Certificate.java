package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.security.PublicKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A parsed X.509 certificate, its bytes kept. Equal if the bytes are. */
final class Certificate {
    static final String BAD_SIGNATURE = "bad-certificate-signature";

    /** Anyone can send a serial number of megabytes, and the time to print a number grows faster than its size. */
    private static final int MAX_SHOWN_SERIAL_BITS = 512;

    private final ByteString der;
    private final CertificateForm form;
    /** The issuer whose signature this certificate was found to bear: each MSP that is asked, and each of its questions, needs to know. */
    private volatile @Nullable Certificate provenIssuer;
    /** A CA keeps its verifier, which becomes faster as it checks the certificates of many members. */
    private volatile @Nullable PayloadVerifier verifier;

    private Certificate(ByteString der) throws RefusedException {
        this.der = der;
        form = CertificateForm.of(der);
    }

    /** Reads a certificate as the newest release of Fabric does. */
    static Certificate ofDer(ByteString der) throws RefusedException {
        return ofDer(der, FabricRules.NEWEST);
    }

    static Certificate ofDer(ByteString der, FabricRules release) throws RefusedException {
        return new Certificate(der).under(release);
    }

    /**
     * The certificate in the first PEM block, of whatever type that block says it is. It suffices that one release of Fabric reads it, so an MSP
     * also asks {@link #under}.
     */
    static Certificate ofPem(ByteString pem) throws RefusedException {
        return new Certificate(Pem.first(pem)
                .orElseThrow(() -> new RefusedException("malformed-certificate", "there is no PEM block"))
                .content());
    }

    /** Returns this certificate if the release reads it. */
    Certificate under(FabricRules release) throws RefusedException {
        form.demandReadable(release);
        return this;
    }

    boolean dependsOnRelease() {
        return form.dependsOnRelease();
    }

    ByteString der() {
        return der;
    }

    /** Canonical PEM. */
    ByteString pem() {
        return Pem.encode("CERTIFICATE", der);
    }

    CertificateExtensions extensions() {
        return form.extensions();
    }

    /** The subject's name as it is encoded: names are compared by their bytes. */
    ByteString subject() {
        return form.subject().der();
    }

    ByteString issuer() {
        return form.issuer().der();
    }

    DistinguishedName subjectName() {
        return form.subject();
    }

    DistinguishedName issuerName() {
        return form.issuer();
    }

    ByteString publicKeyInfo() {
        return form.keyInfo();
    }

    CertifiedKey key() {
        return form.key();
    }

    /** @throws RefusedException if the key is of an algorithm that Fabric's MSP does not import */
    void demandKnownKey() throws RefusedException {
        if (key() instanceof CertifiedKey.Other other) {
            throw new RefusedException(
                    "unsupported-key", this + " has a key of the unknown algorithm " + other.algorithm());
        }
    }

    /** The key in Java's form, for finding its private key. */
    PublicKey publicKey() throws RefusedException {
        demandKnownKey();
        if (key() instanceof CertifiedKey.MlDsa) {
            throw new RefusedException("unsupported-key", this + " has an ML-DSA key, which only a CA may have");
        }
        return key() instanceof CertifiedKey.Ecdsa ecdsa
                ? ecdsa.key()
                : CertifiedKey.javaKey(key() instanceof CertifiedKey.Rsa ? "RSA" : "Ed25519", publicKeyInfo());
    }

    BigInteger serialNumber() {
        return form.serialNumber();
    }

    Instant notBefore() {
        return form.notBefore();
    }

    Instant notAfter() {
        return form.notAfter();
    }

    boolean isCa() {
        return extensions().isCa();
    }

    boolean isEcdsaSigned() {
        return SignatureAlgorithm.isEcdsa(form.algorithm());
    }

    ByteString signature() {
        return form.signature();
    }

    /** Why {@code parent} did not issue this certificate (Go's CheckSignatureFrom); returns normally if it did. */
    void demandIssuedBy(Certificate parent) throws RefusedException {
        parent.extensions().demandMaySignCertificates(parent.form.version());
        if (provenIssuer != null && parent.equals(provenIssuer)) {
            return;
        }
        SignatureAlgorithm algorithm = SignatureAlgorithm.of(form.algorithm())
                .filter(known -> known.hash() != SignatureAlgorithm.Hash.SHA1)
                .orElseThrow(() -> new RefusedException(
                        "insecure-algorithm",
                        "the signature algorithm " + form.algorithm().oid()
                                + " is insecure, unknown or has unsupported parameters"));
        if (!parent.hasSigned(algorithm, signature(), form.signed())) {
            throw new RefusedException(BAD_SIGNATURE, "not signed by " + parent + ": the signature does not match");
        }
        provenIssuer = parent;
    }

    private boolean hasSigned(SignatureAlgorithm algorithm, ByteString signature, ByteString signed) {
        if (algorithm.equals(SignatureAlgorithm.ECDSA_WITH_SHA256) && key() instanceof CertifiedKey.Ecdsa ecdsa) {
            return SignatureAlgorithm.lowS(ecdsa, signature)
                    .filter(low -> verifier(ecdsa).verify(low, signed))
                    .isPresent();
        }
        return algorithm.verifies(key(), signature, signed);
    }

    private PayloadVerifier verifier(CertifiedKey.Ecdsa own) {
        PayloadVerifier known = verifier;
        if (known == null) {
            known = SignatureProvider.bouncyCastle().verifier(own.key(), HashFamily.SHA2);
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
        if (!(parent.key() instanceof CertifiedKey.Ecdsa key)) {
            throw new RefusedException(BAD_SIGNATURE, "an ECDSA signature, but the issuer has no such key");
        }
        ByteString lowS = EcdsaSignature.parse(signature())
                .orElseThrow(() -> new RefusedException(BAD_SIGNATURE, "not an ECDSA signature"))
                .withLowS(key.order())
                .toDer();
        if (lowS.equals(signature())) {
            return this;
        }
        Certificate same = new Certificate(form.with(lowS));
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
        int bits = serialNumber().bitLength();
        String serial = bits > MAX_SHOWN_SERIAL_BITS
                ? "of " + bits + " bits"
                : serialNumber().toString(16);
        return form.subject() + " (serial " + serial + ")";
    }
}
