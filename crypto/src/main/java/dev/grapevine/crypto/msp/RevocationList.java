package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.INTEGER;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.SET;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Asn1Reader.AlgorithmId;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A certificate revocation list, read as by Go's {@code x509.ParseCRL}. Its dates and its issuer's name must be well-formed, but decide
 * nothing: what is listed is revoked from the moment the list is configured.
 */
final class RevocationList {
    static final String PEM_TYPE = "X509 CRL";

    private static final ByteString PEM_START = ByteString.copyFromUtf8("-----BEGIN " + PEM_TYPE);
    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";
    private static final int KEY_IDENTIFIER = 0x80;
    private static final int PRIMITIVE_ISSUER = 0x81;
    private static final int CONSTRUCTED_SERIAL = 0xa2;

    private final ByteString der;
    private final ByteString signed;
    private final AlgorithmId algorithm;
    private final ByteString signature;
    private final Optional<ByteString> authority;
    private final Set<BigInteger> serials = new HashSet<>();

    private RevocationList(ByteString der) throws RefusedException {
        this.der = der;
        Asn1Reader all = new Asn1Reader(der);
        Asn1Reader list = all.enter(SEQUENCE);
        demand(all.isAtEnd(), "it has trailing data");
        signed = list.element();
        algorithm = list.algorithm();
        signature = canonical(algorithm, list.value().bits());
        Asn1Reader in = new Asn1Reader(signed).enter(SEQUENCE);
        checkHead(in);
        if (in.isAt(SEQUENCE)) {
            readEntries(in.enter(SEQUENCE));
        }
        List<Asn1Reader.Extension> extensions = in.stepsInto(0, SEQUENCE) ? in.extensions() : List.of();
        authority = extensions.stream()
                .filter(extension -> extension.oid().equals(AUTHORITY_KEY_IDENTIFIER))
                .findFirst()
                .flatMap(extension ->
                        Verdict.of(() -> keyIdentifier(extension.value())).accepted());
    }

    /** Reads a text that begins with a PEM block of type X509 CRL, or plain DER. */
    static RevocationList of(ByteString text) throws RefusedException {
        Optional<Pem> block = text.startsWith(PEM_START) ? Pem.first(text) : Optional.empty();
        try {
            return new RevocationList(block.filter(found -> found.type().equals(PEM_TYPE))
                    .map(Pem::content)
                    .orElse(text));
        } catch (RefusedException e) {
            throw new RefusedException(
                    "malformed-crl", "not a revocation list: " + e.rejection().detail());
        }
    }

    private static ByteString canonical(AlgorithmId algorithm, ByteString received) throws RefusedException {
        if (!SignatureAlgorithm.isEcdsa(algorithm)) {
            return received;
        }
        return EcdsaSignature.parse(received)
                .orElseThrow(() -> new RefusedException("malformed-crl", "its signature is not an ECDSA signature"))
                .toDer();
    }

    /** Takes the version, the inner algorithm, the issuer and the one or two times. */
    private static void checkHead(Asn1Reader in) throws RefusedException {
        if (in.isAt(INTEGER)) {
            in.value().smallInteger();
        }
        in.algorithm();
        for (Asn1Reader name = in.enter(SEQUENCE); !name.isAtEnd(); ) {
            for (Asn1Reader set = name.enter(SET); !set.isAtEnd(); ) {
                Asn1Reader attribute = set.enter(SEQUENCE);
                attribute.value().identifier();
                NameStrings.decodeAny(attribute.element(), true);
            }
        }
        Asn1Times.check(in.value());
        if (in.isAt(Asn1Times.UTC) || in.isAt(Asn1Times.GENERALIZED)) {
            Asn1Times.check(in.value());
        }
    }

    private void readEntries(Asn1Reader entries) throws RefusedException {
        while (!entries.isAtEnd()) {
            Asn1Reader entry = entries.enter(SEQUENCE);
            serials.add(entry.value().bigInteger());
            Asn1Times.check(entry.value());
            if (entry.isAt(SEQUENCE)) {
                entry.extensions();
            }
        }
    }

    /** Fabric declares the two fields after the key identifier with other types than X.509 does, so it skips the regular ones. */
    private static ByteString keyIdentifier(ByteString value) throws RefusedException {
        Asn1Reader in = new Asn1Reader(value).enter(SEQUENCE);
        ByteString identifier = in.isAt(KEY_IDENTIFIER) ? in.value().content(KEY_IDENTIFIER) : ByteString.EMPTY;
        if (in.isAt(PRIMITIVE_ISSUER)) {
            in.element();
        }
        demand(!in.isAt(CONSTRUCTED_SERIAL), "the authority's serial number is malformed");
        return identifier;
    }

    /**
     * Whether the certificate is listed here and {@code issuer} is who made this list.
     *
     * @throws RefusedException if this list does not say by which key it was made: then nobody can be called unrevoked
     */
    boolean revokes(Certificate certificate, Certificate issuer) throws RefusedException {
        ByteString key = authority.orElseThrow(() ->
                new RefusedException("unattributed-crl", "a revocation list has no readable authority key identifier"));
        return issuer.extensions().subjectKeyIdentifier().filter(key::equals).isPresent()
                && serials.contains(certificate.serialNumber())
                && isSignedBy(issuer);
    }

    private boolean isSignedBy(Certificate issuer) {
        return SignatureAlgorithm.of(algorithm)
                .filter(known -> known.verifies(issuer.key(), signature, signed))
                .isPresent();
    }

    ByteString der() {
        return der;
    }

    /** Says why this list revokes nobody; empty if one of the CAs has signed it. */
    Optional<String> whyIgnored(List<Certificate> cas) {
        if (authority.isEmpty()) {
            return Optional.of("it has no authority key identifier, which openssl adds with"
                    + " 'authorityKeyIdentifier = keyid' among the CRL's extensions");
        }
        return issuersAmong(cas).stream().anyMatch(this::isSignedBy)
                ? Optional.empty()
                : Optional.of(
                        "no CA of the MSP has signed it. Its authority key identifier is " + Hex.of(authority.get()));
    }

    private List<Certificate> issuersAmong(List<Certificate> cas) {
        return cas.stream()
                .filter(ca -> ca.extensions().subjectKeyIdentifier().equals(authority))
                .toList();
    }

    /** Whether the other lists revoke all that this one does. A list that its CA has not signed revokes nothing. */
    boolean isCoveredBy(List<RevocationList> others, List<Certificate> cas) {
        List<Certificate> issuers = issuersAmong(cas);
        Set<BigInteger> left = new HashSet<>(serials);
        for (RevocationList other : others) {
            if (other.der.equals(der)
                    || (other.authority.equals(authority) && issuers.stream().anyMatch(other::isSignedBy))) {
                left.removeAll(other.serials);
            }
        }
        return authority.isEmpty() || left.isEmpty();
    }
}
