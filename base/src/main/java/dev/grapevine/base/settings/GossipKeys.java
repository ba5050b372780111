package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of pushes and pulls. */
public final class GossipKeys {
    public static final Section SECTION = new Section("Push and pull");

    public static final Key<Duration> MAX_PROPAGATION_BURST_LATENCY = SECTION.duration(
                    "peer.gossip.maxPropagationBurstLatency", "10ms")
            .different("Longest batching delay of a push. Blocks are not delayed.");

    public static final Key<Integer> MAX_PROPAGATION_BURST_SIZE =
            SECTION.count("peer.gossip.maxPropagationBurstSize", 10).same("Batch size that triggers a push.");

    public static final Key<Integer> PROPAGATE_ITERATIONS =
            SECTION.count("peer.gossip.propagateIterations", 1).same("How often a message is pushed.");

    public static final Key<Integer> PROPAGATE_PEER_NUM =
            SECTION.count("peer.gossip.propagatePeerNum", 3).same("Fan-out of a push.");

    public static final Key<Duration> PULL_INTERVAL = SECTION.duration("peer.gossip.pullInterval", "4s")
            .same("Interval of block pulls, identity pulls and membership requests.");

    public static final Key<Integer> PULL_PEER_NUM =
            SECTION.count("peer.gossip.pullPeerNum", 3).same("Peers asked in each pull.");

    public static final Key<Duration> DIGEST_WAIT_TIME =
            SECTION.duration("peer.gossip.digestWaitTime", "1s").same("How long a pull waits for digests.");

    public static final Key<Duration> REQUEST_WAIT_TIME = SECTION.duration("peer.gossip.requestWaitTime", "1500ms")
            .same("How long a sent digest waits for requests.");

    public static final Key<Duration> RESPONSE_WAIT_TIME =
            SECTION.duration("peer.gossip.responseWaitTime", "2s").same("How long a pull waits for responses.");

    private GossipKeys() {}
}
