package dev.grapevine.crypto.pem;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;

/**
 * A private key for ECDSA, Ed25519 or RSA. PKCS#8, SEC 1 and PKCS#1 are told apart by what is in them, because their
 * blocks are not always called what they are.
 */
public final class PemKey {
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "Ed25519");

    private final Pem block;
    private final PrivateKey key;

    private PemKey(Pem block, PrivateKey key) {
        this.block = block;
        this.key = key;
    }

    /** The key in a block; none if the block holds something else, or a key that is encrypted or of another kind. */
    public static Optional<PemKey> of(Pem block) {
        ByteString der = block.content();
        return read(der.toByteArray())
                .or(() -> BouncyCastleKeys.plain(der).flatMap(PemKey::read))
                .map(key -> new PemKey(block, key));
    }

    private static Optional<PrivateKey> read(byte[] pkcs8) {
        return ALGORITHMS.stream()
                .flatMap(algorithm -> read(algorithm, pkcs8).stream())
                .findFirst();
    }

    private static Optional<PrivateKey> read(String algorithm, byte[] pkcs8) {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
        } catch (GeneralSecurityException | RuntimeException ofAnotherKind) {
            return Optional.empty();
        }
    }

    /** Whether it is the other half of {@code publicKey}. */
    public boolean belongsTo(PublicKey publicKey) {
        if (key instanceof RSAKey own && publicKey instanceof RSAKey other) {
            return own.getModulus().equals(other.getModulus());
        }
        return holds(publicKey) || BouncyCastleKeys.isPair(key, publicKey);
    }

    /** A key for ECDSA usually has its public half beside it. */
    private boolean holds(PublicKey publicKey) {
        if (!(publicKey instanceof ECKey curve)) {
            return false;
        }
        byte[] encoded = publicKey.getEncoded();
        int coordinate = (curve.getParams().getCurve().getField().getFieldSize() + Byte.SIZE - 1) / Byte.SIZE;
        String point =
                new String(encoded, encoded.length - 2 * coordinate, 2 * coordinate, StandardCharsets.ISO_8859_1);
        return block.content().toString(StandardCharsets.ISO_8859_1).contains(point);
    }

    /** Returns the block from which the key was read. */
    public Pem block() {
        return block;
    }

    /** For use with any provider. */
    public PrivateKey key() {
        return key;
    }
}
