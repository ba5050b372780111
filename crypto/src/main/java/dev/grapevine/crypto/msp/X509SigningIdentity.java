package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * An identity whose private key we hold. Its serialised form is canonical PEM of the certificate with its signature brought
 * to low S: from that everybody, Go programs too, computes the same PKI-ID. Whether it has expired is for whoever has a
 * clock to ask ({@link Identity#notAfter()}).
 */
public final class X509SigningIdentity implements SigningIdentity {
    private final Identity identity;
    private final PayloadSigner signer;
    /** Whether a signature of the key has been verified with the certificate. A program may give a key that belongs to another one. */
    private volatile boolean keyFits;

    private X509SigningIdentity(Identity identity, PayloadSigner signer) {
        this.identity = identity;
        this.signer = signer;
    }

    /**
     * Loads it from {@code signcerts} (the first file) and {@code keystore} (the file whose key matches) of an MSP directory,
     * and checks it against that directory's own MSP.
     */
    public static Verdict<X509SigningIdentity> ofDirectory(
            Path directory, MspId id, MspVersion version, SignatureProvider provider) {
        return Msp.ofDirectory(directory, id, version, provider).then(msp -> ofDirectory(directory, msp, provider));
    }

    /** The same, where the directory's MSP has been set up already. */
    public static Verdict<X509SigningIdentity> ofDirectory(Path directory, Msp msp, SignatureProvider provider) {
        return ofDirectory(directory, msp, provider, KeySource.MSP_DIRECTORY);
    }

    /**
     * The same, with the key from any source.
     *
     * @throws IllegalArgumentException if a source outside the directory cannot be used, saying why
     */
    public static Verdict<X509SigningIdentity> ofDirectory(
            Path directory, Msp msp, SignatureProvider provider, KeySource keys) {
        Verdict<ByteString> certificate = Verdict.of(() -> signCert(directory));
        return certificate.then(pem -> Verdict.of(() -> keys.signerOf(
                        publicKey(pem), directory, provider, msp.hashFamily().orElse(HashFamily.SHA2)))
                .then(signer -> {
                    Verdict<X509SigningIdentity> member = of(msp, pem, signer);
                    return member.isAccepted()
                            ? member
                            : Verdict.rejected(MspDirectory.withRemedy(member.rejection(), directory, pem));
                }));
    }

    /**
     * A member of {@code msp}.
     *
     * @param certificatePem its certificate
     * @param key the private key that belongs to it
     */
    public static Verdict<X509SigningIdentity> of(
            Msp msp, ByteString certificatePem, PrivateKey key, SignatureProvider provider) {
        return of(msp, certificatePem, provider.signer(key, msp.hashFamily().orElse(HashFamily.SHA2)));
    }

    private static Verdict<X509SigningIdentity> of(Msp msp, ByteString certificatePem, PayloadSigner signer) {
        return member(msp, certificatePem)
                .then(identity -> Verdict.accepted(new X509SigningIdentity(identity, signer)));
    }

    /** Validates a certificate as a node validates its own, for a caller that lacks the key. */
    public static Verdict<Identity> member(Msp msp, ByteString certificatePem) {
        SerializedIdentity asGiven = SerializedIdentity.newBuilder()
                .setMspid(msp.id().name())
                .setIdBytes(certificatePem)
                .build();
        return msp.deserialize(asGiven)
                .then(given -> msp.deserialize(given.canonical()))
                .then(identity -> identity.validate()
                        .<Verdict<Identity>>map(Verdict::rejected)
                        .orElseGet(() -> Verdict.accepted(identity)));
    }

    static ByteString signCert(Path directory) throws RefusedException {
        Path folder = directory.resolve(MspDirectory.SIGN_CERTS);
        List<ByteString> pems = MspDirectory.pems(folder);
        if (pems.isEmpty()) {
            throw new RefusedException(
                    "no-certificate", "no certificate in " + folder + "; put this node's enrollment certificate there");
        }
        return pems.get(0);
    }

    private static PublicKey publicKey(ByteString pem) throws RefusedException {
        return Certificate.ofPem(pem).publicKey();
    }

    /** Our own identity as others will see it. */
    public Identity identity() {
        return identity;
    }

    @Override
    public MspId mspId() {
        return identity.mspId();
    }

    @Override
    public ByteString serialized() {
        return identity.serialized();
    }

    @Override
    public PkiId pkiId() {
        return identity.pkiId();
    }

    @Override
    public ByteString sign(ByteString payload) {
        return signer.sign(payload);
    }

    @Override
    public ByteString endorse(ByteString payload) {
        ByteString signature = sign(payload);
        if (keyFits) {
            identity.remember(signature, payload);
        } else {
            keyFits = identity.verifyAndRemember(signature, payload);
        }
        return signature;
    }

    @Override
    public Optional<RemoteKey> remoteKey() {
        return signer.remoteKey();
    }

    @Override
    public CompletableFuture<ByteString> endorseAsync(ByteString payload) {
        Optional<RemoteKey> remote = remoteKey();
        if (remote.isEmpty()) {
            return CompletableFuture.completedFuture(endorse(payload));
        }
        return remote.get().sign(payload, false).thenApply(verified -> {
            identity.remember(verified, payload);
            return verified;
        });
    }

    @Override
    public String toString() {
        return identity.toString();
    }

    /** Finds a private key in a keystore folder. */
    static final class KeyFile {
        private KeyFile() {}

        /**
         * The key that belongs to a public key, whatever its file is called (Fabric's tools call it {@code priv_sk} or by the
         * key's identifier).
         */
        static PrivateKey find(Path keystore, PublicKey wanted) throws RefusedException {
            List<String> looked = new ArrayList<>();
            for (Path file : MspDirectory.files(keystore)) {
                Optional<PemKey> found = new PemText(file.toString(), MspDirectory.text(file)).keyOf(wanted);
                if (found.isPresent()) {
                    return found.get().key();
                }
                looked.add(file.getFileName().toString());
            }
            throw new RefusedException(
                    "no-private-key",
                    "none of " + looked + " in " + keystore
                            + " is an unencrypted private key (PKCS#8 or SEC 1) of the certificate");
        }
    }
}
