package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BIT_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Asn1Reader.AlgorithmId;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;

/**
 * The fields of a certificate as Go's parser reads them, which decides who is a member to Fabric's peers. It refuses some forms that other
 * parsers accept, and it ignores what follows the last field of a structure.
 *
 * @param signed the part that the issuer has signed, as it came
 * @param keyInfo the SubjectPublicKeyInfo, as it came
 */
record CertificateForm(
        ByteString signed,
        int version,
        BigInteger serialNumber,
        AlgorithmId algorithm,
        DistinguishedName issuer,
        Instant notBefore,
        Instant notAfter,
        DistinguishedName subject,
        ByteString keyInfo,
        CertifiedKey key,
        CertificateExtensions extensions,
        ByteString signature) {
    private static final int VERSION = 0xa0;
    private static final List<Integer> UNIQUE_IDS = List.of(0x81, 0x82);
    private static final int EXTENSIONS = 0xa3;

    /** @throws RefusedException if no version of Go finds a certificate there */
    static CertificateForm of(ByteString der) throws RefusedException {
        DerCursor all = new DerCursor(der);
        DerCursor certificate = all.enter(SEQUENCE);
        demand(all.isAtEnd(), "the certificate has trailing data");
        ByteString signed = certificate.element(SEQUENCE);
        DerCursor in = new DerCursor(signed).enter(SEQUENCE);
        int version = in.isAt(VERSION) ? version(in.enter(VERSION)) : 1;
        BigInteger serialNumber = in.bigInteger();
        demand(serialNumber.signum() >= 0, "its serial number is negative");
        ByteString algorithm = in.content(SEQUENCE);
        demand(algorithm.equals(certificate.content(SEQUENCE)), "inner and outer signature algorithm differ");
        DistinguishedName issuer = DistinguishedName.of(in.element());
        DerCursor validity = in.enter(SEQUENCE);
        DistinguishedName subject = DistinguishedName.of(in.element());
        ByteString keyInfo = in.element();
        return new CertificateForm(
                signed,
                version,
                serialNumber,
                AlgorithmId.of(algorithm),
                issuer,
                Asn1Times.ofCertificate(validity),
                Asn1Times.ofCertificate(validity),
                subject,
                keyInfo,
                CertifiedKey.of(keyInfo, subject),
                new CertificateExtensions(extensions(in, version)),
                certificate.bits());
    }

    /** @throws RefusedException if the version of Go that has built this release refuses the certificate */
    void demandReadable(FabricRules release) throws RefusedException {
        if (!release.has(Change.GO_1_27_CERTIFICATES)) {
            demand(!hasOtherValues(), "a name has a value that is not a string");
            return;
        }
        demand(!hasMappedAddress(), "an alternative name is an IPv4-mapped IPv6 address");
        demand(
                extensions
                        .nameConstraints()
                        .filter(NameConstraints::areObsolete)
                        .isEmpty(),
                "a name constraint is an IPv4-mapped IPv6 address, or an email address with a second @");
        demand(!hasMalformedMlDsaKey(), "its ML-DSA key is malformed");
    }

    /** Whether two releases may read this certificate differently, or judge a chain with it differently. */
    boolean dependsOnRelease() {
        return hasOtherValues()
                || hasMappedAddress()
                || hasMalformedMlDsaKey()
                || extensions
                        .alternativeNames()
                        .filter(AlternativeNames::hasAmbiguousEmail)
                        .isPresent()
                || extensions
                        .nameConstraints()
                        .filter(NameConstraints::dependOnRelease)
                        .isPresent();
    }

    private boolean hasOtherValues() {
        return subject.hasOtherValues() || issuer.hasOtherValues();
    }

    private boolean hasMappedAddress() {
        return extensions
                .alternativeNames()
                .filter(AlternativeNames::hasMappedAddress)
                .isPresent();
    }

    private boolean hasMalformedMlDsaKey() {
        return key instanceof CertifiedKey.Other other
                && MlDsaLevel.of(other.algorithm()).isPresent();
    }

    private static int version(DerCursor in) throws RefusedException {
        long number = in.smallInteger();
        demand(in.isAtEnd() && number >= 0 && number < 3, "its version is invalid");
        return (int) number + 1;
    }

    private static ByteString extensions(DerCursor in, int version) throws RefusedException {
        for (int tag : UNIQUE_IDS) {
            if (version > 1 && in.isAt(tag)) {
                in.element();
            }
        }
        return version == 3 && in.isAt(EXTENSIONS) ? in.enter(EXTENSIONS).content(SEQUENCE) : ByteString.EMPTY;
    }

    /**
     * Encodes the certificate with another signature. Fabric reads it a second time for that, with a parser that examines the fields after
     * the key in every version, and that drops what follows the parameters of the outer algorithm.
     */
    ByteString with(ByteString otherSignature) throws RefusedException {
        Asn1Reader in = new Asn1Reader(signed).enter(SEQUENCE);
        if (in.isAt(VERSION)) {
            in.element();
        }
        in.element();
        ByteString outerAlgorithm =
                DerCursor.value(SEQUENCE, in.enter(SEQUENCE).element().concat(algorithm.parameters()));
        for (int issuerToKey = 0; issuerToKey < 4; issuerToKey++) {
            in.element();
        }
        for (int tag : UNIQUE_IDS) {
            if (in.isAt(tag)) {
                new DerCursor(DerCursor.value(BIT_STRING, in.value().content(tag))).bits();
            }
        }
        if (in.stepsInto(3, SEQUENCE)) {
            in.extensions();
        }
        ByteString bits =
                DerCursor.value(BIT_STRING, ByteString.copyFrom(new byte[1]).concat(otherSignature));
        return DerCursor.value(SEQUENCE, signed.concat(outerAlgorithm).concat(bits));
    }
}
