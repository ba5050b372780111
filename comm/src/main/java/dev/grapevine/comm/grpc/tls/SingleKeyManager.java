package dev.grapevine.comm.grpc.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents one certificate always: Java's own key managers present none when the server's list of CAs does not name its
 * issuer, and Fabric peers refuse gossip without one.
 */
final class SingleKeyManager extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";

    private final TlsCredentials own;

    SingleKeyManager(TlsCredentials own) {
        this.own = own;
    }

    /** Whether BoringSSL, as it is bundled, has no use for the key. */
    boolean isRare() {
        return TlsKeyKind.of(own.chain().get(0)) == TlsKeyKind.RARE;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return ALIAS;
    }

    @Override
    public String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chosen(keyType);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return chosen(keyType);
    }

    /** A server is asked for each kind of key that the cipher suites allow; ours is of one kind. */
    private @Nullable String chosen(String keyType) {
        String algorithm = own.key().getAlgorithm();
        // Ed25519 keys are of the algorithm EdDSA, or of Ed25519.
        return keyType.startsWith(algorithm.startsWith("Ed") ? "Ed" : algorithm) ? ALIAS : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return own.chain().toArray(new X509Certificate[0]);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return own.key();
    }
}
