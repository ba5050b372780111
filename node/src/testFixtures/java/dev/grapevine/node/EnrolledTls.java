package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A {@code tls} directory for this machine, in the layout of Fabric CA's client. The current key is {@code keystore/b_sk}. */
public record EnrolledTls(IssuedCertificate leaf, IssuedCertificate intermediate) {
    private static final List<String> HOSTS = List.of("localhost", "127.0.0.1");

    /** Enrolls with an intermediate CA. The keystore has two earlier keys, and another CA of the same name lies beside the issuer. */
    public static EnrolledTls write(Path tls, CertificateAuthority root) throws IOException {
        CertificateAuthority intermediate = root.intermediate("org1", "ica");
        IssuedCertificate leaf = intermediate.issueTls("peer", HOSTS);
        write(tls, root, leaf.pem(), leaf.keyPem());
        write(tls.resolve("keystore/a_sk"), intermediate.issueTls("peer", HOSTS).keyPem());
        write(tls.resolve("keystore/c_sk"), intermediate.issueTls("peer", HOSTS).keyPem());
        write(
                tls.resolve("tlsintermediatecerts/a.pem"),
                root.intermediate("org1", "ica").own().pem());
        write(tls.resolve("tlsintermediatecerts/b.pem"), intermediate.own().pem());
        return new EnrolledTls(leaf, intermediate.own());
    }

    /** Enrolls with the root CA, for a certificate whose key usage does not allow signatures. */
    public static void writeWithoutDigitalSignature(Path tls, CertificateAuthority root, String algorithm)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("RSA") ? 2048 : 256);
        KeyPair keys = generator.generateKeyPair();
        X509Certificate ca = root.own().certificate();
        GeneralName[] names = {
            new GeneralName(GeneralName.dNSName, HOSTS.get(0)), new GeneralName(GeneralName.iPAddress, HOSTS.get(1))
        };
        byte[] certificate = new JcaX509v3CertificateBuilder(
                        ca,
                        BigInteger.TWO,
                        ca.getNotBefore(),
                        ca.getNotAfter(),
                        new X500Principal("CN=peer"),
                        keys.getPublic())
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyEncipherment))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(root.own().privateKey()))
                .getEncoded();
        write(
                tls,
                root,
                Pem.encode("CERTIFICATE", ByteString.copyFrom(certificate)),
                Pem.encode("PRIVATE KEY", ByteString.copyFrom(keys.getPrivate().getEncoded())));
    }

    private static void write(Path tls, CertificateAuthority root, ByteString certificate, ByteString key)
            throws IOException {
        write(tls.resolve("signcerts/cert.pem"), certificate);
        write(tls.resolve("keystore/b_sk"), key);
        write(tls.resolve("tlscacerts/root.pem"), root.own().pem());
    }

    private static void write(Path file, ByteString text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, text.toByteArray());
    }
}
