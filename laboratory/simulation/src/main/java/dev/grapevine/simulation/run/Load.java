package dev.grapevine.simulation.run;

import dev.grapevine.comm.memory.Traffic;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The traffic that each peer has sent in a time, for peers that ran all the while.
 *
 * @param bytes sent, of each honest peer that is running, by address
 * @param frames sent by all of them
 * @param blockBytes of the bytes, in frames that carry blocks, sent by all of them
 * @param events that any of the peers has handled
 */
record Load(Map<String, Long> bytes, long frames, long blockBytes, long events) {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The traffic of the running peers since they were started. */
    static Load now(SimulatedNetwork network) {
        Map<String, Long> bytes = new TreeMap<>();
        long frames = 0;
        long blockBytes = 0;
        for (SimulatedPeer peer : network.running()) {
            Traffic traffic = peer.traffic();
            if (peer.isByzantine()) {
                continue;
            }
            bytes.put(peer.address(), traffic.bytes());
            frames += traffic.frames();
            blockBytes += traffic.blockBytes();
        }
        return new Load(bytes, frames, blockBytes, network.events());
    }

    long totalBytes() {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The rate of one peer in the time since; at least nothing, for a peer that was started anew counts from then. */
    Outcome.Rate rateSince(Load before, Duration time) {
        double seconds = time.toNanos() / NANOS_PER_SECOND * bytes.size();
        return new Outcome.Rate(
                Math.max(0, totalBytes() - before.totalBytes()) / seconds,
                Math.max(0, frames - before.frames) / seconds,
                (events - before.events) / seconds);
    }

    /** Bytes that each peer has sent since, ascending; from nothing if it was started anew. */
    List<Long> sentSince(Load before) {
        return bytes.entrySet().stream()
                .map(entry -> {
                    long sent = entry.getValue() - before.bytes.getOrDefault(entry.getKey(), 0L);
                    return sent < 0 ? entry.getValue() : sent;
                })
                .sorted()
                .toList();
    }
}
