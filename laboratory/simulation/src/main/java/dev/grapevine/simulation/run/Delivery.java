package dev.grapevine.simulation.run;

import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.simulation.Distribution;
import dev.grapevine.simulation.NetworkObserver;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * How long blocks take from the moment they are ordered until they are durable at each peer, and at the last. Peers that a
 * fault keeps from taking part do not count until they have caught up; how long that takes is measured instead.
 */
final class Delivery implements NetworkObserver {
    private final Supplier<Duration> clock;
    private final Disturbed disturbed;
    private final List<Long> each = new ArrayList<>();
    private final List<Long> recoveries = new ArrayList<>();
    private final List<Block> blocks = new ArrayList<>();
    private long first = Long.MAX_VALUE;

    private static final class Block {
        private final long ordered;
        private long last;

        Block(long ordered) {
            this.ordered = ordered;
            this.last = ordered;
        }
    }

    Delivery(Supplier<Duration> clock, Disturbed disturbed) {
        this.clock = clock;
        this.disturbed = disturbed;
    }

    /** The block of this number is being ordered. */
    void ordered(long number) {
        first = Math.min(first, number);
        blocks.add(new Block(clock.get().toNanos()));
    }

    @Override
    public void committed(SimulatedPeer peer, VerifiedBlock block) {
        if (block.number() < first || peer.isByzantine()) {
            return;
        }
        int index = (int) (block.number() - first);
        long now = clock.get().toNanos();
        if (!disturbed.isDisturbed(peer)) {
            Block taken = blocks.get(index);
            taken.last = Math.max(taken.last, now);
            each.add(now - taken.ordered);
        } else if (index == blocks.size() - 1) {
            disturbed.caughtUp(peer).ifPresent(recoveries::add);
        }
    }

    /** From ordered to durable, over all blocks and peers, in nanoseconds. */
    List<Long> times() {
        return each;
    }

    /** From ordered to durable at the last peer, for each block, in nanoseconds. */
    List<Long> lastTimes() {
        return blocks.stream().map(block -> block.last - block.ordered).toList();
    }

    /** Reports the blocks that took longer than a limit to reach the last peer; a limit of zero allows any time. */
    List<String> violations(Duration limit) {
        List<Long> late = lastTimes().stream()
                .filter(nanos -> !limit.isZero() && nanos > limit.toNanos())
                .toList();
        return late.isEmpty()
                ? List.of()
                : List.of(late.size() + " blocks took longer than " + limit.toMillis()
                        + " ms to reach every peer, and the slowest took "
                        + Duration.ofNanos(Collections.max(late)).toMillis() + " ms");
    }

    /** From the end of a fault until a peer had everything. */
    Distribution recoveries() {
        return Distribution.ofNanos(recoveries);
    }
}
