package dev.grapevine.channel;

import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hyperledger.fabric.protos.gossip.PeerTime;
import org.hyperledger.fabric.protos.gossip.StateInfo;

/**
 * Finds the peers that have restarted without a channel. They announce no leave, and other peers go on passing their last state info around. It
 * therefore stays in the cache, and only ceases to count.
 */
final class OutdatedStateInfo {
    /** A peer that still has the channel publishes within this time, also at the pace of Fabric's timers. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final NodePorts ports;
    private final StateInfoCache cache;
    private Map<PkiId, Long> noticedAt = Map.of();
    private Set<PkiId> overdue = Set.of();

    OutdatedStateInfo(NodePorts ports, StateInfoCache cache) {
        this.ports = ports;
        this.cache = cache;
    }

    /** Compares all state info with the alive messages, and returns whether the outcome has changed. */
    boolean sweep() {
        long now = ports.scheduler().nanoTime();
        Map<PkiId, Long> restarted = new HashMap<>();
        for (SignedGossipMessage held : cache.all()) {
            PkiId peer = StateInfoCache.subject(held);
            if (precedesRestart(peer, held.message().getStateInfo())) {
                restarted.put(peer, noticedAt.getOrDefault(peer, now));
            }
        }
        noticedAt = restarted;
        Set<PkiId> before = overdue;
        overdue = new HashSet<>(restarted.keySet());
        overdue.removeIf(peer -> now - restarted.getOrDefault(peer, now) < GRACE.toNanos());
        return !overdue.equals(before);
    }

    boolean includes(PkiId peer, StateInfo info) {
        return overdue.contains(peer) && precedesRestart(peer, info);
    }

    /** The sequence number is the time of the last change. It brings a peer back whose clock was set back between its start and its join. */
    private boolean precedesRestart(PkiId peer, StateInfo info) {
        long started = ports.membership().incarnationOf(peer);
        PeerTime time = info.getTimestamp();
        return Long.compareUnsigned(time.getIncNum(), started) < 0
                && Long.compareUnsigned(time.getSeqNum(), started) < 0;
    }
}
