package dev.grapevine.services.gateway.ordering;

import dev.grapevine.base.Printable;
import dev.grapevine.services.gateway.failover.GatewayClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the sibling that relays each channel's submissions, so that they do not wait for orderers that this peer cannot reach. While submissions
 * arrive, the orderers are checked in the background. Safe from any thread.
 */
final class Detours {
    private static final Logger log = LoggerFactory.getLogger(Detours.class);
    private static final long REVIEW_INTERVAL = Duration.ofSeconds(1).toNanos();

    private record Detour(Sibling sibling, long began, long reviewAt) {}

    private final OrdererChecks checks;
    private final GatewayClock clock;
    private final Map<String, Detour> byChannel = new ConcurrentHashMap<>();

    Detours(OrdererChecks checks, GatewayClock clock) {
        this.checks = checks;
        this.clock = clock;
    }

    /** Returns the sibling that a submission should try first. */
    Optional<Sibling> of(Submitted submitted) {
        Detour detour = byChannel.get(submitted.channel());
        if (detour == null || submitted.siblings().isEmpty()) {
            return Optional.empty();
        }
        long now = clock.nanoTime();
        if (now - detour.reviewAt() >= 0
                && byChannel.replace(
                        submitted.channel(),
                        detour,
                        new Detour(detour.sibling(), detour.began(), now + REVIEW_INTERVAL))) {
            review(submitted, detour.sibling());
        }
        return Optional.of(detour.sibling());
    }

    /** Returns the relaying sibling if its first relay succeeded between two times. */
    Optional<Sibling> begunBetween(String channel, long from, long to) {
        return Optional.ofNullable(byChannel.get(channel))
                .filter(detour -> detour.began() - from >= 0 && to - detour.began() >= 0)
                .map(Detour::sibling);
    }

    private void review(Submitted submitted, Sibling sibling) {
        String channel = submitted.channel();
        CompletableFuture<Void> unused = checks.reaches(submitted.service()).thenAccept(reached -> {
            if (reached) {
                end(channel);
            }
        });
        unused = submitted.findSiblings().thenAccept(present -> {
            if (!present.contains(sibling)) {
                forget(channel, sibling);
            }
        });
    }

    void begin(String channel, Sibling sibling) {
        long now = clock.nanoTime();
        if (byChannel.putIfAbsent(channel, new Detour(sibling, now, now + REVIEW_INTERVAL)) == null) {
            log.info(
                    "The gateway submits through another peer: channel={} peer={}",
                    channel,
                    Printable.of(sibling.node().name()));
        }
    }

    void forget(String channel, Sibling sibling) {
        byChannel.computeIfPresent(channel, (same, detour) -> detour.sibling().equals(sibling) ? null : detour);
    }

    void end(String channel) {
        if (byChannel.remove(channel) != null) {
            log.info("The gateway submits directly again: channel={}", channel);
        }
    }
}
