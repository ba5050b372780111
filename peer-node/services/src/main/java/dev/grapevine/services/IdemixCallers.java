package dev.grapevine.services;

import dev.grapevine.crypto.config.Msps;
import dev.grapevine.crypto.msp.IdemixIdentity;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Authenticates callers with Idemix identities, and bounds the CPU time that failed attempts take. A check draws on a token bucket and returns
 * its token if it succeeds, so members are not limited. The signature and the proof of an admitted caller are cached for the checks that follow.
 * This class is safe from any thread.
 */
final class IdemixCallers {
    /** The tokens of a full bucket. They also cover the checks of members that are in flight. */
    static final int BURST = 64;

    /** Real identities have about 1,200 bytes. */
    private static final int MAX_IDENTITY_BYTES = 16 * 1024;

    private final LongSupplier nanoTime;

    /** For identities whose proofs must be checked. Failures may take about a tenth of one core. */
    private final Bucket proofs;

    /** For identities with cached proofs, so that a flood of forged proofs does not lock them out. */
    private final Bucket signatures;

    IdemixCallers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.proofs = new Bucket(Duration.ofMillis(250));
        this.signatures = new Bucket(Duration.ofMillis(50));
    }

    /** Returns why a caller with an Idemix identity is refused, or nothing if it is authentic or has another kind of identity. */
    Optional<Rejection> refusal(Msps msps, SignedData caller) {
        return msps.deserializeIdemix(caller.identity())
                .flatMap(read -> read.isAccepted() ? refusal(read.value(), caller) : Optional.of(read.rejection()));
    }

    private Optional<Rejection> refusal(IdemixIdentity identity, SignedData caller) {
        if (Math.max(caller.identity().size(), caller.signature().size()) > MAX_IDENTITY_BYTES) {
            return Optional.of(new Rejection(
                    "malformed-identity", "the Idemix identity or signature exceeds " + MAX_IDENTITY_BYTES + " bytes"));
        }
        if (!identity.ownsProof()) {
            return Optional.of(
                    new Rejection("invalid-proof", "the Idemix proof is malformed, or is for another pseudonym"));
        }
        Bucket bucket = identity.isKnownAsValid() ? signatures : proofs;
        if (!bucket.take()) {
            return Optional.of(new Rejection(
                    "too-many-failures", "too many Idemix callers have failed to authenticate; try again later"));
        }
        Optional<Rejection> refusal = identity.verifyAndRemember(caller.signature(), caller.data())
                ? identity.validate()
                : Optional.of(new Rejection("bad-signature", "the signature was not made by " + identity));
        if (refusal.isEmpty()) {
            bucket.giveBack();
        }
        return refusal;
    }

    /** Gains one token in each interval. */
    private final class Bucket {
        private final long interval;
        private long fullAt = nanoTime.getAsLong();

        Bucket(Duration interval) {
            this.interval = interval.toNanos();
        }

        synchronized boolean take() {
            long now = nanoTime.getAsLong();
            long debt = Math.max(0, fullAt - now) + interval;
            if (debt > BURST * interval) {
                return false;
            }
            fullAt = now + debt;
            return true;
        }

        synchronized void giveBack() {
            fullAt -= interval;
        }
    }
}
