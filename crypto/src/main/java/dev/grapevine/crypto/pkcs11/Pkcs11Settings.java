package dev.grapevine.crypto.pkcs11;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.util.BigIntegers;

/**
 * Locates a signing key in an HSM, as the keys below {@code peer.BCCSP.PKCS11} do. Pass it to {@code
 * PeerOptions.embedded} or {@code ClusterBuilder.keys}.
 *
 * @param library the path of the vendor's PKCS#11 library
 * @param label the token's label
 * @param pin the user PIN
 * @param keyIds maps a key's SKI, in lower-case hexadecimal, to its {@code CKA_ID} as text
 * @param altId the {@code CKA_ID} of any other key; without it, the ID is the SKI
 */
@PublicApi
public record Pkcs11Settings(
        String library, String label, String pin, Map<String, String> keyIds, Optional<String> altId)
        implements KeySource {
    /** A library's logins belong to the whole process. So do these sessions, which survive the restart of a peer with new certificates. */
    static final Map<List<String>, TokenKey.Token> TOKENS = new ConcurrentHashMap<>();

    @Internal
    public Pkcs11Settings {
        keyIds = Map.copyOf(keyIds);
    }

    /** Describes a token whose keys have their SKI as their ID, as Fabric CA's client creates them. */
    public static Pkcs11Settings of(String library, String label, String pin) {
        return new Pkcs11Settings(library, label, pin, Map.of(), Optional.empty());
    }

    /** Logs in, finds the key and signs once with it. The cause of an {@link IllegalArgumentException} is a {@link TokenException}. */
    @Override
    @Internal
    public PayloadSigner signerOf(PublicKey key, Path mspDirectory, SignatureProvider provider, HashFamily hashes) {
        if (!(key instanceof ECPublicKey curvePoint) || hashes != HashFamily.SHA2) {
            TokenException cause =
                    new TokenException("PKCS#11 works only with ECDSA and SHA2, but the certificate in signcerts needs "
                            + key.getAlgorithm() + " and " + hashes);
            throw new IllegalArgumentException(cause.getMessage(), cause);
        }
        TokenKey.Token token = TOKENS.computeIfAbsent(
                List.of(library, label, pin), absent -> TokenKey.Token.of(SharedLibrary.at(library), label, pin));
        return TokenKey.open(token, idOf(curvePoint), curvePoint, provider, TokenKey.TIMEOUT);
    }

    ByteString idOf(ECPublicKey key) {
        ByteString ski = ski(key);
        return Optional.ofNullable(keyIds.get(HexFormat.of().formatHex(ski.toByteArray())))
                .or(() -> altId)
                .map(ByteString::copyFromUtf8)
                .orElse(ski);
    }

    /**
     * Returns Fabric's subject key identifier (SKI), which is the SHA-256 of the uncompressed point. The certificate's
     * extension of that name may differ.
     */
    public static ByteString ski(ECPublicKey key) {
        int size = (key.getParams().getCurve().getField().getFieldSize() + Byte.SIZE - 1) / Byte.SIZE;
        return Sha256.of(ByteString.copyFrom(new byte[] {4})
                .concat(ByteString.copyFrom(
                        BigIntegers.asUnsignedByteArray(size, key.getW().getAffineX())))
                .concat(ByteString.copyFrom(
                        BigIntegers.asUnsignedByteArray(size, key.getW().getAffineY()))));
    }

    /** Describes the token without its PIN. */
    @Override
    public String toString() {
        return "the PKCS#11 token " + label + " of " + library;
    }
}
