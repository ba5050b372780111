package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.function.UnaryOperator;

/**
 * Where the arithmetic of signatures comes from: Bouncy Castle, or a native provider that is on the class path. What counts
 * as a signature does not depend on it; only the speed does, and whether equal inputs give equal signatures.
 *
 * <p>{@code SignatureProvider} registers no provider globally. It uses Amazon Corretto Crypto Provider or Conscrypt if one is on the class path
 * and passes a self-test, and otherwise Bouncy Castle, which also handles SHA-3 and signs with Ed25519.
 */
public final class SignatureProvider {
    /** Loaded when it is needed, which takes a tenth of a second: programs that sign a message and end do without. */
    private static final class Bouncy {
        static final Provider PROVIDER = BouncyCastle.PROVIDER;
        static final Algorithm ED25519 = new Algorithm("Ed25519", PROVIDER);
        static final Verification SHA3_ECDSA = Verification.of(new Algorithm("SHA3-256withECDSA", PROVIDER));
        static final SignatureProvider ALL = new SignatureProvider(PROVIDER, "SHA256withECDDSA");
    }

    private final Provider provider;
    private final Verification verification;
    private final Algorithm signing;
    private final KnownSignatures known = new KnownSignatures();
    private final KeyTables tables = KeyTables.withinBudget();

    private SignatureProvider(Provider provider, String signing) {
        this(provider, new Algorithm(signing, provider));
    }

    private SignatureProvider(Provider provider, Algorithm signing) {
        this.provider = provider;
        this.verification = Verification.ofEcdsaWithSha256(provider);
        this.signing = signing;
    }

    /** Bouncy Castle: always there, and its signatures are deterministic (RFC 6979), so that simulations reproduce. */
    public static SignatureProvider bouncyCastle() {
        return Bouncy.ALL;
    }

    /**
     * The fastest provider on the class path, which is a native one if there is any, or the one that the system property
     * {@code grapevine.signatures} {@linkplain #named names}. Native ones draw random nonces: equal payloads get different signatures.
     */
    public static SignatureProvider fastest() {
        return named(System.getProperty("grapevine.signatures", "auto"));
    }

    /**
     * A provider by name: {@code bouncycastle}, {@code accp} (Amazon Corretto Crypto Provider), {@code conscrypt}, or
     * {@code auto} for the fastest.
     *
     * @throws IllegalArgumentException if there is no such name, or that provider is not on the class path
     */
    public static SignatureProvider named(String name) {
        return NativeProviders.named(name);
    }

    /** Java's own: slow, but at hand at once, for programs that sign a few messages and end. */
    public static SignatureProvider platform() {
        try {
            return of(KeyFactory.getInstance("EC").getProvider());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has elliptic curves", e);
        }
    }

    /** Any provider that offers SHA256withECDSA; it need not be registered with the platform. */
    public static SignatureProvider of(Provider provider) {
        return new SignatureProvider(provider, "SHA256withECDSA");
    }

    /** Returns the same provider with known signatures and key tables of its own, which begin empty. */
    public SignatureProvider withOwnCaches() {
        return new SignatureProvider(provider, signing);
    }

    /** The name of the platform provider behind it, for the log. */
    public String name() {
        return provider.getName();
    }

    /** The signatures that need no second check, shared by all MSPs that use this provider. */
    public KnownSignatures known() {
        return known;
    }

    /**
     * Checks signatures of one key as Fabric does: ECDSA over the hash with low s, or Ed25519 over the payload itself. A key
     * of any other kind has no valid signatures.
     */
    public PayloadVerifier verifier(PublicKey key, HashFamily hashes) {
        try {
            if (ProviderKeys.isEdwards(key)) {
                DerCursor info = new DerCursor(ByteString.copyFrom(key.getEncoded())).enter(DerCursor.SEQUENCE);
                info.element();
                return new Ed25519Verifier(info.bits());
            }
            if (!(key instanceof ECPublicKey ec)) {
                return (signature, payload) -> false;
            }
            if (hashes == HashFamily.SHA3) {
                return EcdsaVerifier.of(ec, Bouncy.PROVIDER, Bouncy.SHA3_ECDSA, tables);
            }
            // The JDK's provider lacks P-224.
            return name().equals("SunEC")
                    ? Bouncy.ALL.verifier(key, hashes)
                    : EcdsaVerifier.of(ec, provider, verification, tables);
        } catch (GeneralSecurityException | RefusedException e) {
            throw new IllegalArgumentException(name() + " cannot use this public key: " + e.getMessage(), e);
        }
    }

    /**
     * Signs with one key: ECDSA with low s, or Ed25519.
     *
     * @throws IllegalArgumentException if the key is of any other kind
     */
    public PayloadSigner signer(PrivateKey key, HashFamily hashes) {
        try {
            if (ProviderKeys.isEdwards(key)) {
                return new Signer(Bouncy.ED25519, ProviderKeys.of(key, Bouncy.PROVIDER), UnaryOperator.identity());
            }
            BigInteger order = ProviderKeys.order(key)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "a signing key must be an ECDSA or Ed25519 key, not " + key.getAlgorithm()));
            if (hashes == HashFamily.SHA2 && provider instanceof BouncyCastle) {
                return new BouncyCastleSigner(key);
            }
            UnaryOperator<ByteString> lowS = signature -> EcdsaSignature.parse(signature)
                    .orElseThrow(() -> new IllegalStateException(name() + " made a malformed signature"))
                    .withLowS(order)
                    .toDer();
            return hashes == HashFamily.SHA3
                    ? new Signer(
                            new Algorithm("SHA3-256withECDDSA", Bouncy.PROVIDER),
                            ProviderKeys.of(key, Bouncy.PROVIDER),
                            lowS)
                    : new Signer(signing, ProviderKeys.of(key, provider), lowS);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(name() + " cannot use this private key: " + e.getMessage(), e);
        }
    }

    /**
     * Signs with one key.
     *
     * @param finish what is done to the provider's signature: low s for ECDSA
     */
    private record Signer(Algorithm algorithm, PrivateKey key, UnaryOperator<ByteString> finish)
            implements PayloadSigner {
        @Override
        public ByteString sign(ByteString payload) {
            Signature engine = algorithm.engine();
            try {
                engine.initSign(key);
                for (ByteBuffer part : payload.asReadOnlyByteBufferList()) {
                    engine.update(part);
                }
                return finish.apply(ByteString.copyFrom(engine.sign()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot sign with this node's private key: " + e.getMessage(), e);
            }
        }
    }
}
