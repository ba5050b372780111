package dev.grapevine.orderer;

import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.Envelope;

/** The demands of one configuration of a channel on its ordering service. Immutable; safe from any thread. */
interface BroadcastRules {
    ChannelId channel();

    /** How many updates led to this configuration. */
    long sequence();

    BatchLimits batch();

    /** Why this request does not satisfy {@code /Channel/Writers}; empty if it does. */
    Optional<Rejection> mayWrite(SignedData request);

    /** Why this request does not satisfy {@code /Channel/Readers}; empty if it does. */
    Optional<Rejection> mayRead(SignedData request);

    /** When the requester's certificate expires; empty if that cannot be told. */
    Optional<Instant> expiry(SignedData request);

    /** Applies a signed update to this configuration, if it is authorised and consistent. */
    Verdict<Successor> update(Envelope configUpdate);

    /**
     * A configuration that may follow.
     *
     * @param envelope goes into the configuration block
     * @param rules hold from that block on
     */
    record Successor(ConfigEnvelope envelope, BroadcastRules rules) {}
}
