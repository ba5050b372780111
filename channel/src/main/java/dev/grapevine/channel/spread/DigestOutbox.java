package dev.grapevine.channel.spread;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.BlockDigest;
import dev.grapevine.proto.extension.BlockDigests;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Collects the digests that tell each peer which blocks we have or do not take. The first goes at once, as somebody waits for it; what
 * follows within a
 * few milliseconds is gathered, so that fast blocks share messages.
 */
final class DigestOutbox {
    /** Digests of one message; an honest peer never has more to say at once than blocks it is spreading. */
    static final int MAX_DIGESTS = 256;

    private final Scheduler scheduler;
    private final Audience audience;
    private final Duration gather;
    private final Alarm alarm;
    private final Map<PkiId, BlockDigests.Builder> waiting = new TreeMap<>();
    private long nextFlush;

    DigestOutbox(Scheduler scheduler, Audience audience, Duration gather) {
        this.scheduler = scheduler;
        this.audience = audience;
        this.gather = gather;
        this.alarm = new Alarm(scheduler);
        this.nextFlush = scheduler.nanoTime();
    }

    void tell(PkiId peer, BlockName block) {
        tell(List.of(peer), block, false);
    }

    /** Tells several peers at the same moment, which wakes the loop and the network thread only once. */
    void tell(Collection<PkiId> peers, BlockName block, boolean isLarge) {
        if (!peers.isEmpty()) {
            say(peers, digests -> digests.addDigest(digest(block).setLarge(isLarge)));
        }
    }

    /** Tells a peer of a large block at once, so that the digest precedes our height. */
    void warn(PkiId peer, BlockName block) {
        send(peer, BlockDigests.newBuilder().addDigest(digest(block).setLarge(true)));
    }

    /** Tells a peer at once that a copy of a large block follows. */
    void promise(PkiId peer, BlockName block) {
        send(
                peer,
                BlockDigests.newBuilder().addDigest(digest(block).setLarge(true).setFollows(true)));
    }

    /** Tells a peer that we keep no block from this number on. */
    void refuse(PkiId peer, long limit) {
        say(List.of(peer), digests -> digests.setLimit(limit));
    }

    private void say(Collection<PkiId> peers, Consumer<BlockDigests.Builder> what) {
        if (!alarm.isSet()) {
            long early = nextFlush - scheduler.nanoTime();
            if (early <= 0) {
                nextFlush = scheduler.nanoTime() + gather.toNanos();
                BlockDigests.Builder first = BlockDigests.newBuilder();
                what.accept(first);
                peers.forEach(peer -> send(peer, first));
                return;
            }
            alarm.set(Duration.ofNanos(early), this::flush);
        }
        peers.forEach(peer -> gather(peer, what));
    }

    private void gather(PkiId peer, Consumer<BlockDigests.Builder> what) {
        BlockDigests.Builder digests = waiting.computeIfAbsent(peer, each -> BlockDigests.newBuilder());
        what.accept(digests);
        if (digests.getDigestCount() >= MAX_DIGESTS) {
            waiting.remove(peer);
            send(peer, digests);
        }
    }

    /** Offers a peer a block, and the part of the ring that comes with it; at once, as somebody waits for it. */
    void offer(PkiId peer, BlockName block, boolean isLarge, Route route) {
        send(
                peer,
                BlockDigests.newBuilder()
                        .addDigest(digest(block).setLarge(isLarge).setRoute(route)));
    }

    private static BlockDigest.Builder digest(BlockName block) {
        return BlockDigest.newBuilder().setNumber(block.number()).setHeaderHash(block.headerHash());
    }

    private void flush() {
        nextFlush = scheduler.nanoTime() + gather.toNanos();
        Map<PkiId, BlockDigests.Builder> gathered = new TreeMap<>(waiting);
        waiting.clear();
        gathered.forEach((peer, digests) -> scheduler.attempt(() -> send(peer, digests)));
    }

    private void send(PkiId peer, BlockDigests.Builder digests) {
        digests.setHeight(audience.height());
        audience.send(Extension.newBuilder().setBlockDigests(digests).build(), peer);
    }

    void stop() {
        alarm.cancel();
        waiting.clear();
    }
}
