package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;

/**
 * A certificate authority with ECDSA keys on P-256 that issues what cryptogen's issues: the same extensions, key usages and
 * names. Not safe from several threads: its generator is not.
 */
public final class CertificateAuthority {
    /** The extension in which Fabric CA stores a user's attributes as JSON. */
    public static final String ATTRIBUTES = "1.2.3.4.5.6.7.8.1";

    private final IssuedCertificate own;
    private final SubjectTemplate subjects;
    private final Validity validity;
    private final RandomGenerator random;

    private CertificateAuthority(
            IssuedCertificate own, SubjectTemplate subjects, Validity validity, RandomGenerator random) {
        this.own = own;
        this.subjects = subjects;
        this.validity = validity;
        this.random = random;
    }

    /**
     * A root.
     *
     * @param organisation the O in its name; cryptogen puts the domain here
     * @param commonName the CN in its name ("ca.org1.example.com")
     * @param validity that of its own certificate and of all it issues
     * @param random where keys and serial numbers come from
     */
    public static CertificateAuthority root(
            String organisation,
            String commonName,
            SubjectTemplate subjects,
            Validity validity,
            RandomGenerator random) {
        X500Name name = subjects.name(organisation, List.of(), commonName);
        IssuedCertificate own = new CertificateTemplate(name, null, validity, random)
                .authority()
                .issue();
        return new CertificateAuthority(own, subjects, validity, random);
    }

    /**
     * One that was written before.
     *
     * @param folder has its certificate and its key
     * @param validity that of all it issues
     * @throws IOException if a file cannot be read
     * @throws IllegalArgumentException if a file holds something else
     */
    static CertificateAuthority read(
            Path folder, String commonName, SubjectTemplate subjects, Validity validity, RandomGenerator random)
            throws IOException {
        ByteString certificate = ByteString.copyFrom(Files.readAllBytes(folder.resolve(commonName + "-cert.pem")));
        ByteString der = Pem.first(certificate)
                .orElseThrow(() -> new IllegalArgumentException("there is no certificate in " + folder))
                .content();
        GeneratedKey key = GeneratedKey.read(ByteString.copyFrom(Files.readAllBytes(folder.resolve("priv_sk"))));
        return existing(der, key, subjects, validity, random);
    }

    /**
     * The first certificate in a text whose private key is in the text too.
     *
     * @param pem certificates and keys, in any order
     * @param validity that of all it issues
     * @throws IllegalArgumentException if a certificate is malformed, or the key is not for ECDSA on P-256 in PKCS#8
     */
    public static Optional<CertificateAuthority> find(ByteString pem, Validity validity, RandomGenerator random) {
        List<Pem> blocks = Pem.all(pem);
        for (Pem certificate : blocks.stream()
                .filter(block -> block.type().equals("CERTIFICATE"))
                .toList()) {
            PublicKey wanted = new PemText("a CA file", encoded(certificate))
                    .certificates()
                    .get(0)
                    .getPublicKey();
            for (Pem block : blocks) {
                if (PemKey.of(block).filter(key -> key.belongsTo(wanted)).isPresent()) {
                    GeneratedKey key = GeneratedKey.read(encoded(block));
                    return Optional.of(
                            existing(certificate.content(), key, SubjectTemplate.defaults(), validity, random));
                }
            }
        }
        return Optional.empty();
    }

    private static ByteString encoded(Pem block) {
        return Pem.encode(block.type(), block.content());
    }

    /** Fabric judges a chain at the moment when the member's certificate begins, so that must not be before the authority's begins. */
    private static CertificateAuthority existing(
            ByteString der, GeneratedKey key, SubjectTemplate subjects, Validity validity, RandomGenerator random) {
        X509CertificateHolder certificate = new X509CertificateHolder(Certificate.getInstance(der.toByteArray()));
        Instant founded = certificate.getNotBefore().toInstant();
        Validity issued = founded.isAfter(validity.notBefore()) ? new Validity(founded, validity.notAfter()) : validity;
        return new CertificateAuthority(new IssuedCertificate(certificate, key), subjects, issued, random);
    }

    /** An authority below this one. Fabric then takes members' certificates only from there, no longer from here. */
    public CertificateAuthority intermediate(String organisation, String commonName) {
        IssuedCertificate below =
                template(organisation, List.of(), commonName).authority().issue();
        return new CertificateAuthority(below, subjects, validity, random);
    }

    private CertificateTemplate template(String organisation, List<String> units, String commonName) {
        return new CertificateTemplate(subjects.name(organisation, units, commonName), own, validity, random);
    }

    /** The same authority, issuing certificates of another validity. */
    public CertificateAuthority withValidity(Validity other) {
        return new CertificateAuthority(own, subjects, other, random);
    }

    /** A member's certificate, good for signing, whose organizational unit says what the member is for (NodeOUs). */
    public IssuedCertificate issueIdentity(String commonName, NodeRole role) {
        return issueIdentity(commonName, List.of(role.unit()));
    }

    /** A member's certificate with these organizational units, if any. */
    public IssuedCertificate issueIdentity(String commonName, List<String> units) {
        return template("", units, commonName).member(KeyUsage.digitalSignature).issue();
    }

    /** Issues a client's certificate with the given JSON in the extension {@link #ATTRIBUTES}. */
    IssuedCertificate issueClient(String commonName, ByteString attributes) {
        return template("", List.of(NodeRole.CLIENT.unit()), commonName)
                .member(KeyUsage.digitalSignature)
                .raw(ATTRIBUTES, attributes)
                .issue();
    }

    /** Issues a new key, with the certificate that Fabric CA would issue for it. */
    IssuedCertificate issueEnrolled(Enrollment enrollment) {
        return new CertificateTemplate(enrollment.subject(new X500Name(new RDN[0])), own, validity, random)
                .member(KeyUsage.digitalSignature)
                .enrolled(enrollment)
                .issue();
    }

    /** Issues a new key, with a certificate that has the subject and the attributes of another one. */
    IssuedCertificate issueLike(X509Certificate original) {
        X500Name subject =
                X500Name.getInstance(original.getSubjectX500Principal().getEncoded());
        CertificateTemplate template =
                new CertificateTemplate(subject, own, validity, random).member(KeyUsage.digitalSignature);
        byte[] attributes = original.getExtensionValue(ATTRIBUTES);
        return attributes == null
                ? template.issue()
                : template.raw(
                                ATTRIBUTES,
                                ByteString.copyFrom(
                                        ASN1OctetString.getInstance(attributes).getOctets()))
                        .issue();
    }

    /**
     * Issues a certificate for the key of a request as Fabric CA does, and returns it in PEM.
     *
     * @param hosts replace the request's alternative names, unless there are none
     * @param tls selects Fabric CA's profile {@code tls}
     */
    public ByteString sign(CertificateRequest request, Enrollment enrollment, List<String> hosts, boolean tls) {
        CertificateTemplate template = new CertificateTemplate(
                        enrollment.subject(request.subject()), null, request.publicKey(), own, validity, random)
                .member(KeyUsage.digitalSignature | (tls ? KeyUsage.keyEncipherment | KeyUsage.keyAgreement : 0))
                .enrolled(enrollment);
        if (hosts.isEmpty()) {
            request.alternativeNames().ifPresent(template::named);
        }
        return IssuedCertificate.pem((tls ? template.tls(hosts) : template.named(hosts)).sign());
    }

    /**
     * A certificate for both ends of TLS.
     *
     * @param alternativeNames host names and IP addresses it is good for
     */
    public IssuedCertificate issueTls(String commonName, List<String> alternativeNames) {
        return template("", List.of(), commonName)
                .member(KeyUsage.digitalSignature | KeyUsage.keyEncipherment)
                .tls(alternativeNames)
                .issue();
    }

    public IssuedCertificate own() {
        return own;
    }
}
