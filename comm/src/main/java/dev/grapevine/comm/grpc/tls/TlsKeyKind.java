package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Verdict;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.Map;

/** The kinds of keys that certificates of TLS can have. */
enum TlsKeyKind {
    /** RSA, and ECDSA on P-256 and P-384: known to every implementation. */
    COMMON,
    /** Ed25519, and ECDSA on P-521: known to Go's and Java's, and not taken from others by BoringSSL. It treats any key so whose usages lack {@code digitalSignature}. */
    RARE,
    /** All others. */
    UNKNOWN;

    /** By the object identifier of the algorithm, or of the curve. */
    private static final Map<String, TlsKeyKind> KINDS = Map.of(
            "2a864886f70d010101", COMMON, // RSA
            "2a8648ce3d030107", COMMON, // P-256
            "2b81040022", COMMON, // P-384
            "2b81040023", RARE, // P-521
            "2b6570", RARE); // Ed25519

    /** A certificate that Java cannot read has an unknown key. */
    static TlsKeyKind of(X509Certificate certificate) {
        try {
            TlsKeyKind kind = of(certificate.getPublicKey());
            return kind == COMMON && !maySign(certificate) ? RARE : kind;
        } catch (IllegalStateException parsedByNettyOnlyNow) {
            return UNKNOWN;
        }
    }

    static boolean maySign(X509Certificate certificate) {
        boolean[] usage = certificate.getKeyUsage();
        return usage == null || (usage.length > 0 && usage[0]);
    }

    static TlsKeyKind of(PublicKey key) {
        return Verdict.of(() -> {
                    DerCursor algorithm = new DerCursor(ByteString.copyFrom(key.getEncoded()))
                            .enter(DerCursor.SEQUENCE)
                            .enter(DerCursor.SEQUENCE);
                    ByteString identifier = algorithm.identifier();
                    return Hex.of(key instanceof ECKey ? algorithm.identifier() : identifier);
                })
                .accepted()
                .map(KINDS::get)
                .orElse(UNKNOWN);
    }
}
