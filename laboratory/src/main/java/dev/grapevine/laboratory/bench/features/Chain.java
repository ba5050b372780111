package dev.grapevine.laboratory.bench.features;

import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.proto.ChannelId;
import java.time.Duration;

/** The channels. Each has one purpose, so that no row changes what another one reads. */
enum Chain {
    /** This is the first channel, whose chaincode events the rig can follow. */
    COMMITS,
    /** The keys that the calls read. Its blocks have up to {@link #FULL_BLOCK} transactions, and all others have one. */
    STATE,
    SMALL_BLOCKS,
    LARGE_BLOCKS,
    /** Its private data must reach the follower. */
    GOSSIP,
    SNAPSHOTS,
    DOCUMENTS,
    REBUILT;

    static final int FULL_BLOCK = 100;

    @SuppressWarnings("EnumOrdinal") // The rig numbers its channels in the order of their batch limits.
    ChannelId id() {
        return ValidChains.channel(ordinal());
    }

    BatchLimits batch() {
        return new BatchLimits(this == STATE ? FULL_BLOCK : 1, 10 << 20, 2 << 20, Duration.ofMillis(500));
    }

    String channel() {
        return id().name();
    }
}
