package dev.grapevine.services.deliver;

import dev.grapevine.crypto.policy.SignedData;
import java.time.Clock;

/**
 * A client that was let in, and may stay while its certificate is valid and the configuration of the channel allows it. For one thread at a
 * time.
 */
public final class AuthorisedReader {
    private final DeliverChain chain;
    private final SignedData signed;
    private final Clock clock;
    private long sequence;

    /** @param signed the request that the client was let in with */
    public AuthorisedReader(DeliverChain chain, SignedData signed, Clock clock) {
        this.chain = chain;
        this.signed = signed;
        this.clock = clock;
        this.sequence = chain.configSequence();
    }

    /** Whether the client may have the next block; its rights are checked again when the configuration has changed. */
    public boolean mayStay() {
        if (SeekParser.hasExpired(chain, signed, clock.instant())) {
            return false;
        }
        long current = chain.configSequence();
        if (current != sequence) {
            sequence = current;
            return chain.authorise(signed).isEmpty();
        }
        return true;
    }
}
