package dev.grapevine.comm.grpc.tls;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Printable;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The latest hosts with which TLS handshakes have failed over a certificate. Its size is fixed, since anybody can cause such failures. Thread-safe. */
public final class HandshakeFailures {
    private static final int HOSTS = 5;
    private static final Duration MEMORY = Duration.ofMinutes(1);

    /** A success ends a failure only after this time, because the clients behind a proxy share their address. */
    private static final Duration MEMORY_AFTER_SUCCESS = Duration.ofSeconds(10);

    private record Failure(String reason, long at, Duration memory) {}

    private final Map<String, Failure> byHost = BoundedMap.ofLastPut(HOSTS);
    private final LongSupplier nanoTime;
    private long excusedUntil;

    public HandshakeFailures(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.excusedUntil = nanoTime.getAsLong();
    }

    /** Forgets the failures over unknown CAs, and ignores further ones for this time. */
    public synchronized void excuseUnknownCas(Duration time) {
        excusedUntil = nanoTime.getAsLong() + time.toNanos();
        byHost.values().removeIf(failure -> CertificateFaults.mayBeUnknownCa(failure.reason()));
    }

    public synchronized void failed(String host, String reason) {
        if (nanoTime.getAsLong() - excusedUntil >= 0 || !CertificateFaults.mayBeUnknownCa(reason)) {
            byHost.put(host, new Failure(reason, nanoTime.getAsLong(), MEMORY));
        }
    }

    public synchronized void succeeded(String host) {
        byHost.computeIfPresent(
                host, (same, failure) -> new Failure(failure.reason(), failure.at(), MEMORY_AFTER_SUCCESS));
    }

    /** Names each host with its last reason; empty if no handshake has failed lately. */
    public synchronized Optional<String> recent() {
        long now = nanoTime.getAsLong();
        byHost.values()
                .removeIf(failure -> now - failure.at() >= failure.memory().toNanos());
        return byHost.entrySet().stream()
                .map(entry ->
                        Printable.of(entry.getKey()) + ": " + entry.getValue().reason())
                .sorted()
                .reduce((one, other) -> one + "; " + other);
    }
}
