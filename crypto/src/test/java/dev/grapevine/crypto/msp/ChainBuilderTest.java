package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.RSAPublicKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainBuilderTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final BouncyCastleProvider BC = new BouncyCastleProvider();

    private final KeyPair rootKey = key();
    private final KeyPair middleKey = key();
    private final KeyPair leafKey = key();
    private int certificates;

    @Test
    void findsTheWayOverAnIntermediate() throws Exception {
        Certificate root = root(new BasicConstraints(true));
        Certificate middle = authority("CN=middle", middleKey, new BasicConstraints(true));
        Certificate leaf = leaf("CN=middle", middleKey);
        assertThat(new ChainBuilder(List.of(root), List.of(middle)).onlyChain(leaf))
                .containsExactly(leaf, middle, root);
        assertThat(new ChainBuilder(List.of(root), List.of()).onlyChain(root)).containsExactly(root);
    }

    @Test
    void aPathLengthOfZeroForbidsIntermediates() throws Exception {
        Certificate root = root(new BasicConstraints(0));
        Certificate middle = authority("CN=middle", middleKey, new BasicConstraints(true));
        ChainBuilder chains = new ChainBuilder(List.of(root), List.of(middle));
        assertThat(refusal(chains, leaf("CN=middle", middleKey))).isEqualTo("unknown-authority");
        assertThat(chains.onlyChain(leaf("CN=root", rootKey))).hasSize(2);
    }

    @Test
    void twoWaysUpAreOneTooMany() throws Exception {
        Certificate one = root(new BasicConstraints(true));
        Certificate other = root(new BasicConstraints(true), new Entry(Extension.keyUsage, certSign()));
        Certificate middle = authority("CN=middle", middleKey, new BasicConstraints(true));
        ChainBuilder chains = new ChainBuilder(List.of(one, other), List.of(middle));
        Certificate leaf = leaf("CN=middle", middleKey);
        assertThat(refusal(chains, leaf)).isEqualTo("ambiguous-chain");
        assertThatThrownBy(() -> chains.onlyChain(leaf))
                .hasMessageContainingAll(
                        leaf.toString(),
                        one.toString(),
                        other.toString(),
                        "remove the second CA certificate",
                        "cacerts");
    }

    @Test
    void anIntermediateAmongTheRootsMakesTwoWaysToo() throws Exception {
        Certificate root = root(new BasicConstraints(true));
        Certificate middle = authority("CN=middle", middleKey, new BasicConstraints(true));
        ChainBuilder chains = new ChainBuilder(List.of(root, middle), List.of(middle));
        assertThatThrownBy(() -> chains.onlyChain(leaf("CN=middle", middleKey)))
                .hasMessageContaining("has " + middle + " as a root and as an intermediate certificate");
    }

    @Test
    void anIssuerMustBeAnAuthorityThatMaySign() throws Exception {
        Certificate noAuthority = root(new BasicConstraints(false));
        Certificate noSigner = root(
                new BasicConstraints(true), new Entry(Extension.keyUsage, new KeyUsage(KeyUsage.digitalSignature)));
        Certificate leaf = leaf("CN=root", rootKey);
        assertThat(refusal(new ChainBuilder(List.of(noAuthority), List.of()), leaf))
                .isEqualTo("unknown-authority");
        assertThat(refusal(new ChainBuilder(List.of(noSigner), List.of()), leaf))
                .isEqualTo("unknown-authority");
    }

    @Test
    void extendedKeyUsagesOfTheWholeChainMustIncludeServers() throws Exception {
        Entry clientOnly = usage(KeyPurposeId.id_kp_clientAuth);
        Entry server = usage(KeyPurposeId.id_kp_serverAuth);
        ChainBuilder plain = new ChainBuilder(List.of(root(new BasicConstraints(true))), List.of());
        ChainBuilder narrow = new ChainBuilder(List.of(root(new BasicConstraints(true), clientOnly)), List.of());
        assertThat(plain.onlyChain(leaf("CN=root", rootKey, server))).hasSize(2);
        assertThat(refusal(plain, leaf("CN=root", rootKey, clientOnly))).isEqualTo("extended-key-usage");
        assertThat(refusal(narrow, leaf("CN=root", rootKey))).isEqualTo("extended-key-usage");
    }

    @Test
    void anUnknownCriticalExtensionRefusesTheCertificate() throws Exception {
        ChainBuilder chains = new ChainBuilder(List.of(root(new BasicConstraints(true))), List.of());
        Entry unknown = new Entry(new ASN1ObjectIdentifier("1.2.3.4"), DERNull.INSTANCE);
        assertThat(refusal(chains, leaf("CN=root", rootKey, unknown))).isEqualTo("unhandled-critical-extension");
    }

    @Test
    void nameConstraintsBindAlternativeNamesAndDemandThemOfHosts() throws Exception {
        Entry constraints = new Entry(
                Extension.nameConstraints,
                new NameConstraints(new GeneralSubtree[] {new GeneralSubtree(dns("org1.test"))}, null));
        ChainBuilder chains = new ChainBuilder(List.of(root(new BasicConstraints(true), constraints)), List.of());
        assertThat(chains.onlyChain(leaf("CN=root", rootKey, names("a.org1.test"))))
                .hasSize(2);
        assertThat(refusal(chains, leaf("CN=root", rootKey, names("a.org2.test"))))
                .isEqualTo("name-constraint");
        assertThat(refusal(chains, leaf("CN=root", rootKey))).isEqualTo("name-constraint");
    }

    @Test
    void aCaComesTwiceInAChainOnlyWithOtherAlternativeNames() throws Exception {
        BasicConstraints ca = new BasicConstraints(true);
        List<Certificate> roots = List.of(root(ca, names("a.test")));
        Certificate leaf = leaf("CN=root", rootKey);

        assertThat(new ChainBuilder(roots, List.of(root(ca, names("a.test")))).onlyChain(leaf))
                .hasSize(2);
        assertThat(refusal(new ChainBuilder(roots, List.of(root(ca, names("b.test")))), leaf))
                .isEqualTo("ambiguous-chain");
        assertThat(refusal(new ChainBuilder(roots, List.of(root(ca))), leaf)).isEqualTo("ambiguous-chain");
    }

    @Test
    void theSearchEndsAfterAHundredCandidatesAndBeginsWithTheMatchingKeyIdentifier() throws Exception {
        BasicConstraints ca = new BasicConstraints(true);
        List<Certificate> roots = new ArrayList<>();
        while (roots.size() < 100) {
            roots.add(root(new BasicConstraints(false), keyIdentifier(1)));
        }
        roots.add(root(ca, keyIdentifier(2)));
        ChainBuilder chains = new ChainBuilder(roots, List.of());
        Certificate vague = leaf("CN=root", rootKey);
        Certificate precise = leaf(
                "CN=root", rootKey, new Entry(Extension.authorityKeyIdentifier, new AuthorityKeyIdentifier(new byte[] {2
                })));

        assertThat(new ChainBuilder(roots.subList(1, 101), List.of()).onlyChain(vague))
                .hasSize(2);
        assertThatThrownBy(() -> chains.onlyChain(vague)).hasMessageContaining("has no chain to a root (");
        assertThat(chains.onlyChain(precise)).hasSize(2);
        // A CA without a key identifier comes before those with a wrong one.
        roots.set(100, root(ca));
        assertThat(new ChainBuilder(roots, List.of()).onlyChain(precise)).hasSize(2);
    }

    @Test
    void tlsGivesUpAfterAHundredCandidates() throws Exception {
        ChainBuilder chains = new ChainBuilder(List.of(root(new BasicConstraints(true))), List.of());
        List<Certificate> shown = new ArrayList<>(List.of(leaf("CN=middle", middleKey)));
        shown.add(authority("CN=middle", middleKey, new BasicConstraints(true)));
        for (int decoy = 0; decoy < 98; decoy++) {
            shown.add(1, authority("CN=middle", leafKey, new BasicConstraints(true)));
        }
        assertThat(tlsRefusal(chains, shown)).isEmpty();

        shown.add(1, authority("CN=middle", leafKey, new BasicConstraints(true)));
        assertThat(tlsRefusal(chains, shown)).isEqualTo("unknown-authority");
    }

    /** Each Fabric CA with default settings has the same name. */
    @Test
    void tlsFindsTheIssuerOfAnIntermediateAmongAHundredNamesakes() throws Exception {
        BasicConstraints ca = new BasicConstraints(true);
        List<Certificate> roots = new ArrayList<>();
        for (int namesake = 0; namesake < 100; namesake++) {
            roots.add(certificate("CN=root", leafKey, "CN=root", leafKey, ca, keyIdentifier(namesake)));
        }
        Certificate root = root(ca, keyIdentifier(100));
        roots.add(root);
        Entry ofRoot = new Entry(Extension.authorityKeyIdentifier, new AuthorityKeyIdentifier(new byte[] {100}));
        Certificate middle = certificate("CN=middle", middleKey, "CN=root", rootKey, ca, ofRoot);

        assertThat(tlsRefusal(new ChainBuilder(roots, List.of()), List.of(leaf("CN=middle", middleKey), middle, root)))
                .isEmpty();
    }

    /** Go would spend all its checks on these certificates, with keys that the sender has chosen. */
    @Test
    void tlsDoesNotFollowCertificatesThatNoRootVouchesFor() throws Exception {
        ChainBuilder chains = new ChainBuilder(List.of(root(new BasicConstraints(true))), List.of());
        List<Certificate> shown = new ArrayList<>(List.of(leaf("CN=middle", middleKey)));
        for (int loop = 0; loop < 10; loop++) {
            shown.add(certificate(
                    "CN=middle", middleKey, "CN=loop", leafKey, new BasicConstraints(true), names("a" + loop)));
            shown.add(
                    certificate("CN=loop", leafKey, "CN=loop", leafKey, new BasicConstraints(true), names("a" + loop)));
        }
        shown.add(authority("CN=middle", middleKey, new BasicConstraints(true)));

        assertThat(tlsRefusal(chains, shown)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500, ''", "501, name-constraint"})
    void tlsBoundsTheComparisonsOfNames(int count, String refusal) throws Exception {
        GeneralSubtree[] permitted =
                Collections.nCopies(count, new GeneralSubtree(dns("a.test"))).toArray(GeneralSubtree[]::new);
        GeneralName[] names = Collections.nCopies(count, dns("a.test")).toArray(GeneralName[]::new);
        Certificate root = root(
                new BasicConstraints(true), new Entry(Extension.nameConstraints, new NameConstraints(permitted, null)));
        Certificate leaf =
                leaf("CN=root", rootKey, new Entry(Extension.subjectAlternativeName, new GeneralNames(names)));

        assertThat(tlsRefusal(new ChainBuilder(List.of(root), List.of()), List.of(leaf)))
                .isEqualTo(refusal);
    }

    @ParameterizedTest
    @CsvSource({"1023, unsupported-key", "1024, ''", "8192, ''", "8193, unsupported-key"})
    void tlsBoundsTheSizeOfRsaKeys(int bits, String refusal) throws Exception {
        RSAPublicKeySpec numbers = new RSAPublicKeySpec(BigInteger.ONE.setBit(bits - 1), BigInteger.valueOf(65537));
        KeyPair key = new KeyPair(KeyFactory.getInstance("RSA").generatePublic(numbers), null);
        Certificate leaf = authority("CN=leaf", key, new BasicConstraints(false));

        assertThat(tlsRefusal(new ChainBuilder(List.of(root(new BasicConstraints(true))), List.of()), List.of(leaf)))
                .isEqualTo(refusal);
    }

    /** Returns an empty text if the chain is accepted. */
    private static String tlsRefusal(ChainBuilder chains, List<Certificate> shown) {
        try {
            chains.demandTlsChain(shown.stream().map(Certificate::der).toList(), ChainBuilder.Purpose.CLIENT, START);
            return "";
        } catch (RefusedException e) {
            return e.rejection().reason();
        }
    }

    private static Entry keyIdentifier(int value) {
        return new Entry(Extension.subjectKeyIdentifier, new SubjectKeyIdentifier(new byte[] {(byte) value}));
    }

    private record Entry(ASN1ObjectIdentifier oid, ASN1Encodable value) {}

    private static Entry usage(KeyPurposeId purpose) {
        return new Entry(Extension.extendedKeyUsage, new ExtendedKeyUsage(purpose));
    }

    private static Entry names(String host) {
        return new Entry(Extension.subjectAlternativeName, new GeneralNames(dns(host)));
    }

    private static GeneralName dns(String host) {
        return new GeneralName(GeneralName.dNSName, host);
    }

    private static KeyUsage certSign() {
        return new KeyUsage(KeyUsage.keyCertSign);
    }

    private Certificate root(BasicConstraints constraints, Entry... more) throws Exception {
        return certificate("CN=root", rootKey, "CN=root", rootKey, constraints, more);
    }

    private Certificate authority(String name, KeyPair key, BasicConstraints constraints) throws Exception {
        return certificate(name, key, "CN=root", rootKey, constraints);
    }

    private Certificate leaf(String issuer, KeyPair issuerKey, Entry... more) throws Exception {
        return certificate("CN=leaf", leafKey, issuer, issuerKey, new BasicConstraints(false), more);
    }

    private Certificate certificate(
            String subject, KeyPair key, String issuer, KeyPair issuerKey, BasicConstraints constraints, Entry... more)
            throws Exception {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                        new X500Name(issuer),
                        BigInteger.valueOf(++certificates),
                        Date.from(START),
                        Date.from(START.plusSeconds(1000)),
                        new X500Name(subject),
                        SubjectPublicKeyInfo.getInstance(key.getPublic().getEncoded()))
                .addExtension(Extension.basicConstraints, true, constraints);
        for (Entry entry : more) {
            boolean mayBeCritical = !List.of(Extension.subjectKeyIdentifier, Extension.authorityKeyIdentifier)
                    .contains(entry.oid());
            builder.addExtension(entry.oid(), mayBeCritical, entry.value());
        }
        return Certificate.ofDer(ByteString.copyFrom(builder.build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .setProvider(BC)
                        .build(issuerKey.getPrivate()))
                .getEncoded()));
    }

    private static KeyPair key() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", BC);
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static String refusal(ChainBuilder chains, Certificate leaf) {
        return catchThrowableOfType(RefusedException.class, () -> chains.onlyChain(leaf))
                .rejection()
                .reason();
    }
}
