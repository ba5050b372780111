package dev.grapevine.crypto.msp;

import dev.grapevine.crypto.msp.X509SigningIdentity.KeyFile;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Optional;

/** The location of an enrollment certificate's private key: files, or a PKCS#11 token ({@code Pkcs11Settings}). */
@PublicApi
public interface KeySource {
    /** The directory {@code keystore} of the MSP directory. */
    KeySource MSP_DIRECTORY = new KeyFiles(Optional.empty());

    /**
     * Finds the private key that belongs to a certificate's public key.
     *
     * @throws RefusedException if the MSP directory lacks the key
     * @throws IllegalArgumentException if another place cannot be used, saying why
     */
    @Internal
    PayloadSigner signerOf(PublicKey key, Path mspDirectory, SignatureProvider provider, HashFamily hashes)
            throws RefusedException;

    /**
     * Keys in PEM files.
     *
     * @param directory searched before the MSP directory's {@code keystore}
     */
    record KeyFiles(Optional<Path> directory) implements KeySource {
        @Internal
        @Override
        public PayloadSigner signerOf(PublicKey key, Path mspDirectory, SignatureProvider provider, HashFamily hashes)
                throws RefusedException {
            return provider.signer(find(key, mspDirectory.resolve(MspDirectory.KEYSTORE)), hashes);
        }

        private PrivateKey find(PublicKey key, Path usual) throws RefusedException {
            try {
                return KeyFile.find(directory.orElse(usual), key);
            } catch (RefusedException absent) {
                if (directory.isEmpty() || MspDirectory.files(usual).isEmpty()) {
                    throw absent;
                }
                return KeyFile.find(usual, key);
            }
        }
    }
}
