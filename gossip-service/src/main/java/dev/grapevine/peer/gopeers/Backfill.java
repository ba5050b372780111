package dev.grapevine.peer.gopeers;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SharedBytes;
import dev.grapevine.proto.extension.Route;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Call;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends Go followers blocks from the ledger. Their state transfer is off by default, and their gossip takes no block that is more than a window
 * behind the newest one. So the blocks that were withheld must come before the new ones, and no faster than their small buffer drains. On the loop only.
 */
final class Backfill {
    private static final Logger log = LoggerFactory.getLogger(Backfill.class);
    /** One old block is sent in this time, and another one for each new block. */
    private static final Duration PACE = Duration.ofMillis(100);

    /** These receivers forward the blocks to the others. */
    private static final int RECEIVERS = 8;

    private static final Duration REPEAT = Duration.ofSeconds(6);
    private static final int ATTEMPTS = 3;

    private record Attempts(long height, int count) {}

    private final Scheduler scheduler;
    private final GossipChannel channel;
    private final Ledger ledger;
    private final SharedBytes memory;
    private final Clearance clearance;
    private final int window;
    private final Supplier<List<ObservedPeer>> followers;
    private final Alarm pace;
    private final FollowerBuffer buffer;
    private final Map<PkiId, Attempts> attempts = new HashMap<>();
    private int deferred;
    private boolean reading;

    /** @param followers the Go peers that this peer supplies at the moment */
    Backfill(
            Scheduler scheduler,
            GossipChannel channel,
            Ledger ledger,
            SharedBytes memory,
            Clearance clearance,
            int window,
            Supplier<List<ObservedPeer>> followers) {
        this.scheduler = scheduler;
        this.channel = channel;
        this.ledger = ledger;
        this.memory = memory;
        this.clearance = clearance;
        this.window = window;
        this.followers = followers;
        this.pace = new Alarm(scheduler);
        this.buffer = new FollowerBuffer(scheduler);
    }

    /** Returns whether a new block must wait for earlier ones. A few earlier ones can follow it, and are sent now. */
    boolean defers(long number) {
        long first = firstOwedBefore(number);
        if (number - first > window / 2 && first < ledger.height()) {
            deferred++;
            buffer.blockOrdered();
            replaySoon();
            return true;
        }
        if (first < number) {
            send(first, number, followers.get());
        }
        return false;
    }

    void replaySoon() {
        if (clearance.end() < ledger.height()) {
            pace.setAtLatest(PACE, this::replay);
        }
    }

    private void replay() {
        long first = firstOwedBefore(ledger.height());
        if (first < ledger.height()) {
            long slowest = followers.get().stream()
                    .mapToLong(ObservedPeer::height)
                    .min()
                    .orElse(first);
            int count = (int) Math.min(Math.min(window, 1 + deferred), buffer.room(first - slowest));
            if (!reading && count > 0) {
                deferred -= count - 1;
                send(first, first + count, followers.get());
            }
            replaySoon();
        } else {
            deferred = 0;
        }
    }

    /** Returns the first withheld block that the followers need and would take, or {@code end} if there is none. */
    private long firstOwedBefore(long end) {
        List<ObservedPeer> peers = clearance.end() >= end ? List.of() : followers.get();
        if (peers.stream().allMatch(ObservedPeer::requestsState)) {
            return end;
        }
        LongSummaryStatistics heights =
                peers.stream().mapToLong(ObservedPeer::height).summaryStatistics();
        long first = Math.max(clearance.end(), Math.max(heights.getMin(), heights.getMax() - window));
        return first < ledger.first() ? end : Math.min(first, end);
    }

    /** Sends the last blocks to a follower that has just appeared or makes no progress, unless it can pull them from memory. */
    void sendLastBlocks() {
        long end = Math.min(clearance.end(), ledger.height());
        for (ObservedPeer peer : followers.get()) {
            Attempts before = attempts.get(peer.id());
            int count = before != null && before.height() == peer.height() ? before.count() : 0;
            boolean isDue = before == null
                    || (count < ATTEMPTS && peer.isBehindFor(REPEAT.multipliedBy(count + 1L), scheduler.nanoTime()));
            if (isDue && !reading) {
                attempts.put(peer.id(), new Attempts(peer.height(), before == null ? 0 : count + 1));
                if (peer.height() >= Math.max(ledger.first(), end - window - 1) && !channel.holds(peer.height())) {
                    send(peer.height(), end, List.of(peer));
                }
            }
        }
    }

    private void send(long first, long end, List<ObservedPeer> peers) {
        long last = Math.min(end, ledger.height()) - 1;
        if (first > last) {
            return;
        }
        reading = true;
        Call.<List<ByteString>>make(
                scheduler::execute, answer -> ledger.read(first, last, memory.limit(0), answer), (blocks, failure) -> {
                    reading = false;
                    List<PkiId> receivers = followers.get().stream()
                            .filter(peers::contains)
                            .limit(RECEIVERS)
                            .map(ObservedPeer::id)
                            .toList();
                    if (receivers.isEmpty()) {
                        return;
                    }
                    if (blocks == null || blocks.isEmpty()) {
                        log.warn(
                                "Cannot read blocks for Go followers: channel={} block={}",
                                channel.id(),
                                first,
                                failure);
                        clear(ledger.height() - 1);
                        return;
                    }
                    clear(first + blocks.size() - 1);
                    for (int index = 0; index < blocks.size(); index++) {
                        channel.pushStored(first + index, blocks.get(index), receivers);
                    }
                });
    }

    private void clear(long number) {
        if (!clearance.isCleared(number)) {
            clearance.note(number, Route.ForGoPeers.NEEDED);
        }
    }

    void lost(PkiId peer) {
        attempts.remove(peer);
    }

    void stop() {
        pace.cancel();
    }
}
