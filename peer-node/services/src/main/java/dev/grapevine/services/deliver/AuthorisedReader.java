package dev.grapevine.services.deliver;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.Rejection;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A client that was let in, and may stay while its certificate is valid and the configuration of the channel allows it. For one thread at a
 * time.
 */
public final class AuthorisedReader {
    private final DeliverChain chain;
    private final SignedData signed;
    private final Clock clock;
    private final Instant expiry;

    /** The configuration under which the client was last authorised here. The one that let it in is unknown: another may have come since. */
    private OptionalLong authorisedAt = OptionalLong.empty();

    /** @param signed the request that the client was let in with */
    public AuthorisedReader(DeliverChain chain, SignedData signed, Clock clock) {
        this.chain = chain;
        this.signed = signed;
        this.clock = clock;
        this.expiry = chain.expiry(signed).orElse(Instant.MIN);
    }

    /** Whether the client may have the next block; its rights are checked again when the configuration has changed. */
    public boolean mayStay() {
        if (clock.instant().isAfter(expiry)) {
            // The access control names the refused client in the log.
            Optional<Rejection> unused = chain.authoriseAgain(signed);
            return false;
        }
        OptionalLong current = OptionalLong.of(chain.configSequence());
        if (!current.equals(authorisedAt) && chain.authoriseAgain(signed).isPresent()) {
            return false;
        }
        authorisedAt = current;
        return true;
    }
}
