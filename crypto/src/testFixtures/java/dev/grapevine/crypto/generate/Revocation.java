package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v2CRLBuilder;

/** Revocation lists. */
public final class Revocation {
    private Revocation() {}

    /** An empty list, in PEM, that lacks the authority key identifier, as with the default settings of openssl. */
    public static ByteString unattributed(CertificateAuthority authority) throws IOException {
        X509CertificateHolder issuer = authority.own().holder();
        return Pem.encode(
                "X509 CRL",
                ByteString.copyFrom(new X509v2CRLBuilder(issuer.getSubject(), issuer.getNotBefore())
                        .build(new DeterministicSigner(authority.own().key()))
                        .getEncoded()));
    }

    /** A list, in PEM, of certificates that an authority has issued. */
    public static ByteString list(CertificateAuthority authority, List<IssuedCertificate> revoked) {
        GeneratedKey key = authority.own().key();
        X509CertificateHolder issuer = authority.own().holder();
        X509v2CRLBuilder list = new X509v2CRLBuilder(issuer.getSubject(), issuer.getNotBefore());
        list.setNextUpdate(issuer.getNotAfter());
        revoked.forEach(each ->
                list.addCRLEntry(each.holder().getSerialNumber(), issuer.getNotBefore(), CRLReason.keyCompromise));
        try {
            list.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new AuthorityKeyIdentifier(key.identifier().toByteArray()));
            list.addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.ONE));
            return Pem.encode(
                    "X509 CRL",
                    ByteString.copyFrom(list.build(new DeterministicSigner(key)).getEncoded()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
