package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.jspecify.annotations.Nullable;

/** A certificate signing request (CSR) in PKCS#10. */
public final class CertificateRequest {
    /** These upper bounds of RFC 5280 are the ones that Fabric CA checks. */
    private static final List<Limit> LIMITS = List.of(
            new Limit(BCStyle.C, "country name", 2),
            new Limit(BCStyle.ST, "state name", 128),
            new Limit(BCStyle.L, "locality name", 128),
            new Limit(BCStyle.O, "organization name", 64),
            new Limit(BCStyle.OU, "organizational unit name", 64),
            new Limit(BCStyle.CN, "CN", 64),
            new Limit(BCStyle.SERIALNUMBER, "serial number", 64));

    private record Limit(ASN1ObjectIdentifier attribute, String description, int bytes) {}

    private final PKCS10CertificationRequest request;
    private final @Nullable GeneralNames alternativeNames;
    private final boolean forCa;

    /** @throws IllegalArgumentException if the DER is malformed */
    public CertificateRequest(ByteString der) {
        try {
            request = new PKCS10CertificationRequest(der.toByteArray());
            Extensions extensions = request.getRequestedExtensions();
            alternativeNames = GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
            BasicConstraints constraints = BasicConstraints.fromExtensions(extensions);
            forCa = constraints != null && constraints.isCA();
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException("the CSR is malformed: " + Printable.reason(e), e);
        }
    }

    public String commonName() {
        return Enrollment.commonName(subject());
    }

    public boolean isForCa() {
        return forCa;
    }

    /** Describes the first part of the subject that is too long, in Fabric CA's words. */
    public Optional<String> excess() {
        return LIMITS.stream()
                .flatMap(limit -> Enrollment.values(subject(), limit.attribute()).stream()
                        .filter(value -> value.getBytes(StandardCharsets.UTF_8).length > limit.bytes())
                        .map(value -> "The %s '%s' exceeds the maximum character limit of %s"
                                .formatted(limit.description(), value, limit.bytes())))
                .findFirst();
    }

    /** Returns whether the request is signed with the key that it names. */
    public boolean isSigned() {
        try {
            return request.isSignatureValid(
                    new JcaContentVerifierProviderBuilder().build(new JcaPEMKeyConverter().getPublicKey(publicKey())));
        } catch (IOException | OperatorCreationException | PKCSException | RuntimeException unusable) {
            return false;
        }
    }

    X500Name subject() {
        return request.getSubject();
    }

    SubjectPublicKeyInfo publicKey() {
        return request.getSubjectPublicKeyInfo();
    }

    Optional<GeneralNames> alternativeNames() {
        return Optional.ofNullable(alternativeNames);
    }
}
