package dev.grapevine.crypto.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;

/** A root, an intermediate CA and a leaf for {@code localhost}, which every TLS implementation accepts until they are changed. */
final class ChainDraft {
    final CertificateDraft root;
    final CertificateDraft middle;
    final CertificateDraft leaf;
    final List<CertificateDraft> trusted = new ArrayList<>();

    /** These follow the leaf in the handshake. */
    final List<CertificateDraft> sent = new ArrayList<>();

    String host = "localhost";

    private final String name;

    /** @param name keeps the CAs of different drafts apart */
    ChainDraft(String name) {
        this.name = name;
        root = authority("root");
        root.put(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[] {1}));
        middle = authority("middle");
        middle.issuer = root;
        middle.put(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[] {2}));
        middle.put(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[] {1}));
        leaf = new CertificateDraft("leaf " + name);
        leaf.issuer = middle;
        leaf.put(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[] {2}));
        leaf.put(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        purposes(leaf, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
        names(dns("localhost"));
        trusted.add(root);
        sent.add(middle);
    }

    CertificateDraft authority(String role) {
        CertificateDraft ca = new CertificateDraft(role + " " + name);
        ca.put(Extension.basicConstraints, true, new BasicConstraints(true));
        ca.put(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        return ca;
    }

    void trustOnly(CertificateDraft... anchors) {
        trusted.clear();
        trusted.addAll(List.of(anchors));
    }

    void names(GeneralName... names) {
        leaf.put(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }

    static GeneralName dns(String host) {
        return new GeneralName(GeneralName.dNSName, host);
    }

    static void purposes(CertificateDraft certificate, KeyPurposeId... purposes) {
        certificate.put(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    }

    Stream<CertificateDraft> shown() {
        return Stream.concat(Stream.of(leaf), sent.stream());
    }
}
