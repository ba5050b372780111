package dev.grapevine.crypto.pkcs11;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.Completions;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.RemoteKey;
import java.math.BigInteger;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One private key in a token. Every signature is verified with the certificate's key before it is used: a peer does not verify its own
 * endorsements again in a block, so a wrong one would give it another validation code than the other peers.
 */
final class TokenKey implements PayloadSigner, RemoteKey {
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** The first call loads the library, which may connect to the HSM. */
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(TokenKey.class);

    private final Token token;
    private final ByteString id;
    private final BigInteger order;
    private final PayloadVerifier verifier;
    private final Duration timeout;
    private final AtomicReference<@Nullable String> outage = new AtomicReference<>();

    /** The sessions and threads of a token, which all its keys share. */
    record Token(Sessions sessions, TokenThreads threads, AtomicBoolean hasSigned) {
        static Token of(Cryptoki library, String label, String pin) {
            Sessions sessions = new Sessions(library, label, pin);
            return new Token(sessions, new TokenThreads(sessions::closeIdle), new AtomicBoolean());
        }
    }

    private TokenKey(Token token, ByteString id, ECPublicKey key, SignatureProvider provider, Duration timeout) {
        this.token = token;
        this.id = id;
        this.order = key.getParams().getOrder();
        this.verifier = provider.verifier(key, HashFamily.SHA2);
        this.timeout = timeout;
    }

    /**
     * Finds the key and signs once with it.
     *
     * @throws IllegalArgumentException if that fails; the cause is a {@link TokenException}
     */
    static TokenKey open(Token token, ByteString id, ECPublicKey key, SignatureProvider provider, Duration timeout) {
        TokenKey opened = new TokenKey(token, id, key, provider, timeout);
        try {
            token.threads()
                    .call(true, token.hasSigned().get() ? timeout : FIRST_TIMEOUT, () -> {
                        ByteString first = opened.signInToken(ByteString.copyFromUtf8("first signature"));
                        token.threads().limitTo(token.sessions().limit());
                        return first;
                    })
                    .join();
            token.hasSigned().set(true);
            return opened;
        } catch (CompletionException e) {
            throw new IllegalArgumentException(reason(e), e.getCause());
        }
    }

    private ByteString signInToken(ByteString payload) {
        return token.sessions().sign(id, Sha256.of(payload), halves -> verified(halves, payload));
    }

    private ByteString verified(ByteString halves, ByteString payload) {
        int half = halves.size() / 2;
        ByteString signature = new EcdsaSignature(
                        new BigInteger(1, halves.substring(0, half).toByteArray()),
                        new BigInteger(1, halves.substring(half).toByteArray()))
                .withLowS(order)
                .toDer();
        if (!verifier.verify(signature, payload)) {
            throw new TokenException("the key in the token does not belong to the certificate in signcerts; check"
                    + " peer.BCCSP.PKCS11.AltID and peer.BCCSP.PKCS11.KeyIds");
        }
        return signature;
    }

    @Override
    public CompletableFuture<ByteString> sign(ByteString payload, boolean urgent) {
        return token.threads()
                .call(urgent, timeout, () -> signInToken(payload))
                .whenComplete((signature, failure) -> note(failure));
    }

    @Override
    public ByteString sign(ByteString payload) {
        try {
            return sign(payload, true).join();
        } catch (CompletionException e) {
            throw new IllegalStateException(
                    "cannot sign with the key in the PKCS#11 token: " + reason(e), e.getCause());
        }
    }

    private void note(@Nullable Throwable failure) {
        if (failure instanceof RejectedExecutionException) {
            // The token works, and is only too slow for this load.
            return;
        }
        String now = failure == null ? null : reason(failure);
        String before = outage.getAndSet(now);
        if (now != null && before == null) {
            LOG.error("Cannot sign with the key in the PKCS#11 token; retrying: reason={}", now);
        } else if (now == null && before != null) {
            LOG.info("The key in the PKCS#11 token signs again");
        }
    }

    private static String reason(Throwable failure) {
        Throwable cause = Completions.cause(failure);
        return cause instanceof TokenException ? String.valueOf(cause.getMessage()) : String.valueOf(cause);
    }

    @Override
    public Optional<String> outage() {
        return Optional.ofNullable(outage.get());
    }

    @Override
    public Optional<RemoteKey> remoteKey() {
        return Optional.of(this);
    }
}
