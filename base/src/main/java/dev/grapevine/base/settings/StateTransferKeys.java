package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of state transfer. */
public final class StateTransferKeys {
    public static final Section SECTION = new Section("State transfer");

    public static final Key<Boolean> NON_BLOCKING_COMMIT_MODE = SECTION.flag("peer.gossip.nonBlockingCommitMode", false)
            .same("Blocks from the orderer do not wait for buffer space.");

    public static final Key<Boolean> ENABLED = SECTION.flag("peer.gossip.state.enabled", false)
            .different("Enables periodic state transfer (anti-entropy). Known gaps are requested even without it.");

    public static final Key<Duration> CHECK_INTERVAL =
            SECTION.duration("peer.gossip.state.checkInterval", "10s").same("Interval of periodic state transfer.");

    public static final Key<Duration> RESPONSE_TIMEOUT = SECTION.duration("peer.gossip.state.responseTimeout", "3s")
            .different("Timeout of a state request. It is extended while the response is arriving, and a late"
                    + " response is still used.");

    public static final Key<Integer> BATCH_SIZE = SECTION.count("peer.gossip.state.batchSize", 10)
            .atMost(1000)
            .different("Requests to Go peers ask for at most this many blocks plus one. Grapevine peers are asked "
                    + "for more.");

    public static final Key<Integer> BLOCK_BUFFER_SIZE = SECTION.count("peer.gossip.state.blockBufferSize", 20)
            .atMost(10_000)
            .different("How many blocks ahead of the ledger a pushed block may be. At least 512 are allowed "
                    + "while the buffer uses at most a quarter of its memory.");

    public static final Key<Integer> MAX_RETRIES = SECTION.count("peer.gossip.state.maxRetries", 3)
            .atLeast(0)
            .atMost(1000)
            .different("Further peers that are asked for a range while the first is late.");

    public static final Key<Integer> CHANNEL_SIZE = SECTION.count("peer.gossip.state.channelSize", 100)
            .atLeast(0)
            .atMost(100_000)
            .different("Queued state requests from other peers; 0 serves none.");

    public static final Key<Boolean> ORDERER_FALLBACK = SECTION.flag("peer.gossip.state.ordererFallback", true)
            .added(
                    "A follower pulls from the ordering service while [no other peer is known to do so](connections.md#when-the-leader-supplies-no-blocks), or while no peer serves its next block.");

    private StateTransferKeys() {}
}
