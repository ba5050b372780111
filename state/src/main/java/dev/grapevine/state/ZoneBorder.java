package dev.grapevine.state;

import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a block may be requested from outside this peer's zone, which is so only if nothing else brings it in. A peer that has waited for its
 * zone in vain helps itself until a block is pushed again, so a wrong label costs no block.
 */
final class ZoneBorder {
    private final Scheduler scheduler;
    private final ChannelPeers peers;
    private final PayloadBuffer buffer;
    private final StreamClaim stream;
    private long awaited = -1;
    private long awaitedSince;
    private boolean helpsItself;

    ZoneBorder(Scheduler scheduler, ChannelPeers peers, PayloadBuffer buffer, StreamClaim stream) {
        this.scheduler = scheduler;
        this.peers = peers;
        this.buffer = buffer;
        this.stream = stream;
    }

    /** Returns the sources that may be asked for a missing block. */
    List<Sources.Offer> allowed(List<Sources.Offer> offers, long number) {
        Optional<Duration> patience = peers.patienceWithZone();
        if (patience.isEmpty() || offers.stream().noneMatch(offer -> offer.isAbove(buffer.next()))) {
            awaited = -1;
            return offers;
        }
        List<Sources.Offer> inside = offers.stream()
                .filter(offer -> offer.isAbove(number) && peers.isInZone(offer.candidate()))
                .toList();
        if (inside.stream()
                        .anyMatch(offer ->
                                offer.has(number) && !offer.source().score().isDoubtful())
                || stream.willBring(number, scheduler.nanoTime())) {
            return inside;
        }
        // Peers that are past the block, and have pruned it or do not respond, will not bring it in again.
        return !inside.isEmpty() || patience.get().isZero() || hasWaited(patience.get(), number) ? offers : inside;
    }

    private boolean hasWaited(Duration patience, long number) {
        if (number == buffer.next()) {
            long now = scheduler.nanoTime();
            awaitedSince = awaited == number ? awaitedSince : now;
            awaited = number;
            helpsItself |= now - awaitedSince >= patience.toNanos();
        }
        return helpsItself;
    }

    void pushed() {
        helpsItself = false;
    }
}
