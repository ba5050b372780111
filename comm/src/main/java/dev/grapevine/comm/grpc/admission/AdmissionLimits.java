package dev.grapevine.comm.grpc.admission;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.settings.ConnectionKeys;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * The limits of what all callers together may take of a server without having proven anything.
 *
 * @param connections without a call that is being served; with more, the oldest idle one of whoever has most is cut
 * @param bytes of requests that have not been served yet, of whatever service; with more, the connection that holds most loses a call
 * @param unread bytes of answers that clients have asked for and do not read; with more, the same happens
 * @param introduction bytes that one gossip stream or ping may bring of them; nothing but a peer's identity is due there
 * @param request how long a call may take to bring its request, or to take its answer, or wait for room, before it is ended; a
 *     client may leave the next message of a stream unread for ten times as long before the call is ended
 * @param idle the interval at which a connection without calls is closed, or pinged if a service has responded on it
 */
public record AdmissionLimits(
        int connections, long bytes, long unread, int introduction, Duration request, Duration idle) {
    private static final int MIN_CONNECTIONS = 1000;

    /** Fabric's sample limits admit this many Deliver and gateway clients, which all reconnect after a restart. */
    private static final int MAX_CONNECTIONS = 3000;

    private static final int HEAP_PER_CONNECTION = 128 << 10;
    private static final int INTRODUCTION = 64 << 10;
    /** Of what the process has; the rest is for peers, clients and ledgers. */
    private static final int SHARE = 4;

    /**
     * 1,000 to 3,000 connections or a quarter of the file handles, 32 MiB of incomplete requests, the whole account of unread responses, 64 KiB
     * for an introduction, 30 s for a request, idle for a minute.
     */
    public static AdmissionLimits ofProcess() {
        return ofProcess(ConnectionKeys.INCOMPLETE_REQUEST_BYTES.defaultValue());
    }

    /** Returns the same limits with another size for incomplete requests, which still get no more than their account. */
    public static AdmissionLimits ofProcess(long bytes) {
        long handles = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        return new AdmissionLimits(
                connectionsFor(ParentBudget.ofProcess().heap(), handles),
                Math.min(bytes, Account.INCOMPLETE_REQUESTS.quota().limit()),
                Account.UNREAD_RESPONSES.quota().limit(),
                INTRODUCTION,
                Duration.ofSeconds(30),
                Duration.ofMinutes(1));
    }

    static int connectionsFor(long heap, long handles) {
        long byHeap = Math.max(MIN_CONNECTIONS, Math.min(MAX_CONNECTIONS, heap / HEAP_PER_CONNECTION));
        return (int) Math.max(1, Math.min(byHeap, handles / SHARE));
    }

    public AdmissionLimits withConnections(int changed) {
        return new AdmissionLimits(changed, bytes, unread, introduction, request, idle);
    }
}
