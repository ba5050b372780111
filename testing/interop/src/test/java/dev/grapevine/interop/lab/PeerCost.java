package dev.grapevine.interop.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The resources that a peer's process has used since it was started.
 *
 * @param processor time on processors
 * @param bytes read and written by system calls, of which nearly all are to and from others
 * @param messages of gossip, sent and received
 */
public record PeerCost(Duration processor, long bytes, long messages) {
    public static PeerCost of(LabPeer peer) {
        long messages = (long) (peer.nodeMetric("gossip_comm_messages_sent").orElse(0)
                + peer.nodeMetric("gossip_comm_messages_received").orElse(0));
        return new PeerCost(processorOf(peer), bytes(peer.pid()), messages);
    }

    /** The processor time alone, which the peer need not be asked for. */
    public static Duration processorOf(LabPeer peer) {
        return ProcessHandle.of(peer.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new IllegalStateException(peer + " has ended"));
    }

    private static long bytes(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/io")).stream()
                    .filter(line -> line.startsWith("rchar:") || line.startsWith("wchar:"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException("process " + pid + " has gone", e);
        }
    }

    /** The difference between an earlier look and this one, for each second. */
    public String perSecondSince(PeerCost earlier, Duration between) {
        double seconds = between.toMillis() / 1000.0;
        return "%.2f %% of a core, %.2f KB/s, %.1f messages/s"
                .formatted(
                        (processor.toMillis() - earlier.processor.toMillis()) / seconds / 10,
                        (bytes - earlier.bytes) / seconds / 1000,
                        (messages - earlier.messages) / seconds);
    }
}
