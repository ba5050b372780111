package dev.grapevine.simulation.bench;

import java.time.Duration;
import java.util.List;

/** The resources that a network used from a moment on: time, processor, bytes and messages. */
final class Usage {
    private final BenchNetwork network;
    private final ProcessLoad load = new ProcessLoad();
    private final long bytesBefore;
    private final long messagesBefore;

    /**
     * The resources that were used in so many seconds.
     *
     * @param bytes written to TCP by all peers
     * @param messages envelopes sent by all peers
     */
    record Sum(
            double seconds,
            double cpuSeconds,
            double otherCpuSeconds,
            double stolenSeconds,
            long bytes,
            long messages) {
        /** Without what would have been used anyway in that time, at the rates of another window. */
        private Sum minus(Sum idle) {
            double share = seconds / idle.seconds;
            return new Sum(
                    seconds,
                    cpuSeconds - idle.cpuSeconds * share,
                    otherCpuSeconds,
                    stolenSeconds,
                    (long) (bytes - idle.bytes * share),
                    (long) (messages - idle.messages * share));
        }

        /**
         * The cost of spreading blocks. Amplification is bytes on the wire over the bytes that had to come to everybody but the source
         * once.
         *
         * @param idle what the same network used in a while without blocks
         * @param sizes of the blocks, serialised
         */
        Figures cost(Sum idle, List<Integer> sizes, int peers) {
            Sum extra = minus(idle);
            double needed = sizes.stream().mapToDouble(Integer::doubleValue).sum() * (peers - 1);
            int count = sizes.size();
            return new Figures()
                    .with("amplification", bytes / needed)
                    .with("amplification_minus_idle", extra.bytes / needed)
                    .with("bytes_per_peer_per_block", (double) bytes / peers / count)
                    .with("bytes_per_s_per_peer", bytes / seconds / peers)
                    .with("msgs_per_s_per_peer", messages / seconds / peers)
                    .with("cpu_s_per_block", cpuSeconds / count)
                    .with("cpu_s_per_block_minus_idle", extra.cpuSeconds / count)
                    .with("cpu_ms_per_block_per_peer_minus_idle", extra.cpuSeconds * 1e3 / count / peers);
        }

        /** How busy the machine was; runs can be compared only if others used as little. */
        Figures noise() {
            return new Figures()
                    .with("own_cpu_s", cpuSeconds)
                    .with("other_cpu_s", otherCpuSeconds)
                    .with("steal_s", stolenSeconds)
                    .with("secs", seconds);
        }
    }

    Usage(BenchNetwork network) {
        this.network = network;
        this.bytesBefore = network.bytesWritten();
        this.messagesBefore = network.messagesSent();
    }

    /** The resources that a network uses while time passes. */
    static Sum during(Duration length, BenchNetwork network) {
        Usage usage = new Usage(network);
        Waiting.rest(length);
        return usage.sum();
    }

    Sum sum() {
        return new Sum(
                load.seconds(),
                load.ownSeconds(),
                load.otherSeconds(),
                load.stolenSeconds(),
                network.bytesWritten() - bytesBefore,
                network.messagesSent() - messagesBefore);
    }
}
