package dev.grapevine.crypto.generate;

import static dev.grapevine.crypto.generate.CertificateDraft.sequence;
import static dev.grapevine.crypto.generate.ChainDraft.dns;
import static dev.grapevine.crypto.generate.ChainDraft.purposes;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PolicyQualifierInfo;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;

/** A way in which TLS certificates can differ from the ordinary ones, with Go's verdict on certificates that differ only in that way. */
public final class ChainShape {
    private static final ASN1ObjectIdentifier PRIVATE = new ASN1ObjectIdentifier("1.3.6.1.4.1.32473.1");
    private static final String NAMELESS = "leaf without a subject";
    private static final KeyPair RSA = CertificateDraft.keys("RSA", 2048);
    private static final KeyPair SHORT_RSA = CertificateDraft.keys("RSA", 768);
    private static final List<ChainShape> ALL = new ArrayList<>();

    /** The roles in which Go accepts a chain. */
    public enum Accepted {
        ALWAYS,
        AS_SERVER,
        AS_CLIENT,
        NEVER
    }

    /**
     * Certificates that one side sends and the other side trusts.
     *
     * @param host the name under which a server with them is dialled
     */
    public record Sample(
            String description,
            List<X509Certificate> trusted,
            List<X509Certificate> shown,
            PrivateKey key,
            String host) {
        /** Whether the JDK's parser reads the leaf. */
        public boolean isReadableByJava() {
            return !shown.get(0).getClass().getName().startsWith("org.bouncycastle");
        }
    }

    private final String name;
    private final Accepted accepted;
    private final Consumer<ChainDraft> change;

    private ChainShape(String name, Accepted accepted, Consumer<ChainDraft> change) {
        this.name = name;
        this.accepted = accepted;
        this.change = change;
    }

    static {
        add("ordinary", Accepted.ALWAYS, chain -> {});
        addPaths();
        addRenewals();
        addLeaves();
        addNames();
        addKeys();
        addFaults("leaf", chain -> chain.leaf);
        addAuthorities("intermediate", chain -> chain.middle);
        addAuthorities("root", chain -> chain.root);
    }

    public static List<ChainShape> all() {
        return List.copyOf(ALL);
    }

    public static ChainShape named(String name) {
        return ALL.stream().filter(shape -> shape.name.equals(name)).findFirst().orElseThrow();
    }

    public boolean isAcceptedAsServer() {
        return accepted == Accepted.ALWAYS || accepted == Accepted.AS_SERVER;
    }

    public boolean isAcceptedAsClient() {
        return accepted == Accepted.ALWAYS || accepted == Accepted.AS_CLIENT;
    }

    public Sample sample() {
        return sample("n" + ALL.indexOf(this), List.of(this));
    }

    /** Combines up to four shapes. All but the first are harmless alone, since nearly every combination would be refused otherwise. */
    public static Sample seeded(long seed) {
        Random random = new Random(seed * 0x9e3779b97f4a7c15L);
        // Other shapes could make the nameless leaf a root or an issuer, which no Java library reads.
        List<ChainShape> choice =
                ALL.stream().filter(shape -> !shape.name.equals(NAMELESS)).toList();
        List<ChainShape> harmless = choice.stream()
                .filter(shape -> shape.accepted == Accepted.ALWAYS)
                .toList();
        List<ChainShape> shapes = new ArrayList<>(List.of(choice.get(random.nextInt(choice.size()))));
        for (int more = random.nextInt(3); more >= 0; more--) {
            shapes.add(random.nextInt(shapes.size() + 1), harmless.get(random.nextInt(harmless.size())));
        }
        return sample("seed " + seed, shapes);
    }

    private static Sample sample(String name, List<ChainShape> shapes) {
        ChainDraft chain = new ChainDraft(name);
        shapes.forEach(shape -> shape.change.accept(chain));
        IdentityHashMap<CertificateDraft, X509Certificate> signed = new IdentityHashMap<>();
        Function<CertificateDraft, X509Certificate> once = draft -> signed.computeIfAbsent(draft, ChainShape::signed);
        return new Sample(
                name + " " + shapes,
                chain.trusted.stream().map(once).toList(),
                chain.shown().map(once).toList(),
                chain.leaf.keys.getPrivate(),
                chain.host);
    }

    private static X509Certificate signed(CertificateDraft draft) {
        ByteString der = draft.sign();
        try {
            try {
                return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(der.newInput());
            } catch (CertificateException tooStrict) {
                return (X509Certificate) CertificateFactory.getInstance("X.509", CertificateDraft.PROVIDER)
                        .generateCertificate(der.newInput());
            }
        } catch (CertificateException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    private static void add(String name, Accepted accepted, Consumer<ChainDraft> change) {
        ALL.add(new ChainShape(name, accepted, change));
    }

    private static void addPaths() {
        add("unknown root", Accepted.NEVER, chain -> chain.trustOnly(chain.authority("other")));
        add("unknown root that is sent", Accepted.NEVER, chain -> {
            chain.trustOnly(chain.authority("other"));
            chain.sent.add(chain.root);
        });
        add(
                "root with a trusted name and another key",
                Accepted.NEVER,
                chain -> chain.trustOnly(chain.authority("root")));
        add("leaf signed with another key", Accepted.NEVER, chain -> chain.leaf.issuer = chain.authority("middle"));
        add("intermediate not sent", Accepted.NEVER, chain -> chain.sent.clear());
        add("leaf of the root", Accepted.ALWAYS, chain -> chain.leaf.issuer = chain.root);
        add("only the intermediate is trusted", Accepted.ALWAYS, chain -> chain.trustOnly(chain.middle));
        add("the intermediate is trusted too", Accepted.ALWAYS, chain -> chain.trusted.add(chain.middle));
        add("only the leaf is trusted", Accepted.ALWAYS, chain -> chain.trustOnly(chain.leaf));
        add("self-signed leaf", Accepted.NEVER, chain -> chain.leaf.issuer = chain.leaf);
        add("trusted leaf that has expired", Accepted.NEVER, chain -> {
            chain.trustOnly(chain.leaf);
            chain.leaf.expire();
        });
        add("root sent first", Accepted.ALWAYS, chain -> chain.sent.add(0, chain.root));
        add("unrelated certificate sent", Accepted.ALWAYS, chain -> chain.sent.add(0, chain.authority("unrelated")));
        add("trusted leaf sent after a stranger's", Accepted.NEVER, chain -> {
            chain.sent.add(0, chain.leaf.renewal());
            chain.leaf.issuer = chain.authority("other");
        });
        add("root cross-signed by the trusted one", Accepted.ALWAYS, chain -> {
            CertificateDraft cross = chain.root.renewal();
            cross.issuer = chain.authority("other");
            chain.sent.add(cross);
            chain.trustOnly(cross.issuer);
        });
        add("CAs that have signed each other", Accepted.NEVER, chain -> {
            CertificateDraft cross = chain.root.renewal();
            cross.issuer = chain.middle;
            chain.sent.add(cross);
            chain.trustOnly(chain.authority("other"));
        });
        add(
                "root with path length 0",
                Accepted.NEVER,
                chain -> chain.root.put(Extension.basicConstraints, true, new BasicConstraints(0)));
        add(
                "root with path length 1",
                Accepted.ALWAYS,
                chain -> chain.root.put(Extension.basicConstraints, true, new BasicConstraints(1)));
        add("root of version 1", Accepted.ALWAYS, chain -> chain.root.hasVersion3 = false);
        add("intermediate of version 1", Accepted.NEVER, chain -> chain.middle.hasVersion3 = false);
        add(
                "required policy is missing",
                Accepted.NEVER,
                chain -> chain.middle.put(
                        Extension.policyConstraints,
                        true,
                        sequence(new DERTaggedObject(false, 0, new ASN1Integer(0)))));
    }

    private static void addRenewals() {
        add("CA renewed with another key identifier", Accepted.ALWAYS, chain -> {
            CertificateDraft renewed = chain.middle.renewal();
            renewed.put(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[] {3}));
            chain.sent.clear();
            chain.trustOnly(renewed);
        });
        add(
                "leaf names another serial number of its CA",
                Accepted.ALWAYS,
                chain -> chain.leaf.put(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(
                                new byte[] {2},
                                new GeneralNames(new GeneralName(chain.root.subject)),
                                BigInteger.TEN)));
        add("expired root beside its renewal", Accepted.ALWAYS, chain -> {
            chain.trusted.add(chain.root.renewal());
            chain.root.expire();
        });
        add("expired intermediate before its renewal", Accepted.ALWAYS, chain -> {
            chain.sent.add(chain.middle.renewal());
            chain.middle.expire();
        });
        add("one of two chains has the wrong purpose", Accepted.ALWAYS, chain -> {
            chain.sent.add(chain.middle.renewal());
            purposes(chain.middle, KeyPurposeId.id_kp_codeSigning);
        });
        add("CA renewed with its name in capitals", Accepted.NEVER, chain -> {
            CertificateDraft renewed = chain.root.renewal();
            renewed.subject = new X500Name(chain.root.subject.toString().replace("root", "ROOT"));
            chain.trustOnly(renewed);
        });
    }

    private static void addLeaves() {
        add(
                "leaf without purposes",
                Accepted.ALWAYS,
                chain -> chain.leaf.extensions.remove(Extension.extendedKeyUsage));
        add(
                "leaf that is a CA",
                Accepted.ALWAYS,
                chain -> chain.leaf.put(Extension.basicConstraints, true, new BasicConstraints(true)));
        add(
                "leaf that may not sign",
                Accepted.ALWAYS,
                chain -> chain.leaf.put(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyEncipherment)));
        add(
                "leaf with Netscape's type for servers",
                Accepted.ALWAYS,
                chain -> chain.leaf.put(
                        MiscObjectIdentifiers.netscapeCertType,
                        false,
                        new NetscapeCertType(NetscapeCertType.sslServer)));
        add(
                "leaf with a critical policy and a qualifier",
                Accepted.ALWAYS,
                chain -> chain.leaf.put(
                        Extension.certificatePolicies,
                        true,
                        sequence(sequence(PRIVATE, sequence(new PolicyQualifierInfo("https://example.com/cps"))))));
        add(NAMELESS, Accepted.ALWAYS, chain -> chain.leaf.subject = X500Name.getInstance(sequence()));
        add("unrelated certificate with a negative serial number", Accepted.NEVER, chain -> {
            CertificateDraft unrelated = chain.authority("negative");
            unrelated.serial = -1;
            chain.sent.add(unrelated);
        });
    }

    private static void addNames() {
        add("leaf for another host", Accepted.AS_CLIENT, chain -> chain.names(dns("example.com")));
        add("leaf for a bare wildcard", Accepted.AS_CLIENT, chain -> chain.names(dns("*")));
        add("leaf with the host in capitals", Accepted.ALWAYS, chain -> chain.names(dns("a_b"), dns("LOCALHOST")));
        add("leaf with the host only in its subject", Accepted.AS_CLIENT, chain -> {
            chain.leaf.subject = new X500Name("CN=localhost");
            chain.leaf.extensions.remove(Extension.subjectAlternativeName);
        });
        add(
                "leaf with a relative URI",
                Accepted.ALWAYS,
                chain ->
                        chain.names(dns("localhost"), new GeneralName(GeneralName.uniformResourceIdentifier, "peer0")));
        add("leaf for the dialled address", Accepted.ALWAYS, chain -> {
            chain.host = "127.0.0.1";
            chain.names(new GeneralName(GeneralName.iPAddress, chain.host));
        });
        add(
                "leaf with an IPv4-mapped address",
                Accepted.NEVER,
                chain -> chain.names(dns("localhost"), new GeneralName(GeneralName.iPAddress, "::ffff:10.0.0.1")));
        add(
                "leaf with a subject attribute that is no string",
                Accepted.ALWAYS,
                chain -> chain.leaf.subject = new X500Name(chain.leaf.subject + ",2.5.4.45=#03020001"));
        add("leaf with the dialled address as a DNS name", Accepted.AS_CLIENT, chain -> {
            chain.host = "127.0.0.1";
            chain.names(dns(chain.host));
        });
    }

    private static void addKeys() {
        add("leaf with RSA", Accepted.ALWAYS, chain -> chain.leaf.keys = RSA);
        add("leaf with short RSA", Accepted.NEVER, chain -> chain.leaf.keys = SHORT_RSA);
        add("leaf with P-384", Accepted.ALWAYS, chain -> chain.leaf.keys = CertificateDraft.keys("EC", 384));
        add("leaf with Ed25519", Accepted.ALWAYS, chain -> chain.leaf.keys = CertificateDraft.keys("Ed25519", 255));
        add("leaf signed with SHA-512", Accepted.ALWAYS, chain -> chain.leaf.hash = "SHA512");
        add("leaf signed with SHA-224", Accepted.NEVER, chain -> chain.leaf.hash = "SHA224");
        add("leaf signed with SHA-1", Accepted.NEVER, chain -> chain.leaf.hash = "SHA1");
        add("intermediate signed with SHA-1", Accepted.NEVER, chain -> chain.middle.hash = "SHA1");
        add("root signed with SHA-1", Accepted.ALWAYS, chain -> chain.root.hash = "SHA1");
    }

    /** These count alike at every place in a chain. */
    private static void addFaults(String place, Function<ChainDraft, CertificateDraft> of) {
        Place at = new Place(place, of);
        at.add("that has expired", Accepted.NEVER, CertificateDraft::expire);
        at.add("that is not valid yet", Accepted.NEVER, CertificateDraft::postdate);
        at.add("for servers", Accepted.AS_SERVER, own -> purposes(own, KeyPurposeId.id_kp_serverAuth));
        at.add("for clients", Accepted.AS_CLIENT, own -> purposes(own, KeyPurposeId.id_kp_clientAuth));
        at.add("for any purpose", Accepted.ALWAYS, own -> purposes(own, KeyPurposeId.anyExtendedKeyUsage));
        at.add("for an unknown purpose", Accepted.NEVER, own -> purposes(own, KeyPurposeId.getInstance(PRIVATE)));
        at.add("with an unknown extension", Accepted.ALWAYS, own -> own.put(PRIVATE, false, DERNull.INSTANCE));
        at.add("with an unknown critical extension", Accepted.NEVER, own -> own.put(PRIVATE, true, DERNull.INSTANCE));
    }

    private static void addAuthorities(String place, Function<ChainDraft, CertificateDraft> of) {
        addFaults(place, of);
        Place at = new Place(place, of);
        at.add(
                "that is no CA",
                Accepted.NEVER,
                ca -> ca.put(Extension.basicConstraints, true, new BasicConstraints(false)));
        at.add("without basic constraints", Accepted.NEVER, ca -> ca.extensions.remove(Extension.basicConstraints));
        at.add("without key usages", Accepted.ALWAYS, ca -> ca.extensions.remove(Extension.keyUsage));
        at.add(
                "that may not sign certificates",
                Accepted.NEVER,
                ca -> ca.put(Extension.keyUsage, true, new KeyUsage(KeyUsage.cRLSign)));
        at.add("with RSA", Accepted.ALWAYS, ca -> ca.keys = RSA);
        at.add("with ML-DSA", Accepted.ALWAYS, ca -> ca.keys = CertificateDraft.mlDsaKeys());
        at.add("with short RSA", Accepted.NEVER, ca -> ca.keys = SHORT_RSA);
        at.add("with Ed25519", Accepted.ALWAYS, ca -> ca.keys = CertificateDraft.keys("Ed25519", 255));
        at.add(
                "that permits the host",
                Accepted.ALWAYS,
                ca -> ca.put(Extension.nameConstraints, true, new NameConstraints(subtrees(dns("localhost")), null)));
        at.add(
                "that permits another host",
                Accepted.NEVER,
                ca -> ca.put(Extension.nameConstraints, true, new NameConstraints(subtrees(dns("example.com")), null)));
        at.add(
                "that excludes the host",
                Accepted.NEVER,
                ca -> ca.put(Extension.nameConstraints, true, new NameConstraints(null, subtrees(dns("localhost")))));
        GeneralSubtree[] subjects = subtrees(new GeneralName(new X500Name("O=other")));
        at.add(
                "that constrains subjects",
                Accepted.ALWAYS,
                ca -> ca.put(Extension.nameConstraints, false, new NameConstraints(subjects, null)));
        at.add(
                "that constrains subjects critically",
                Accepted.NEVER,
                ca -> ca.put(Extension.nameConstraints, true, new NameConstraints(subjects, null)));
    }

    private static GeneralSubtree[] subtrees(GeneralName name) {
        return new GeneralSubtree[] {new GeneralSubtree(name)};
    }

    private record Place(String name, Function<ChainDraft, CertificateDraft> of) {
        void add(String trait, Accepted accepted, Consumer<CertificateDraft> change) {
            ChainShape.add(name + " " + trait, accepted, chain -> change.accept(of.apply(chain)));
        }
    }
}
