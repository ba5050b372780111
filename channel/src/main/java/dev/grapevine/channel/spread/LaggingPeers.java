package dev.grapevine.channel.spread;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Map;

/**
 * Peers that said they are too far behind to keep new blocks. Such a peer is left alone for a while and then offered a block; asking for that
 * block shows that the peer has caught up. Until then they stand at the head of a part of the ring only if there is nobody else. It
 * is always a peer's own word, so a lie harms only the liar.
 */
final class LaggingPeers {
    /** The most peers that are remembered; a forgotten peer just refuses one more block. */
    private static final int MOST = 1024;

    /** How long a peer is offered nothing: an offer and its answer cost little, and one that is level again misses no more than this. */
    private static final long BACK_OFF = Duration.ofMillis(250).toNanos();

    /** How long a refusal counts at all, since nobody may have had anything to offer to the peer meanwhile. */
    private static final long MEMORY = Duration.ofSeconds(5).toNanos();

    private record Word(long limit, long at) {
        boolean holdsFor(long number) {
            return Long.compareUnsigned(number, limit) >= 0;
        }
    }

    private final Scheduler scheduler;
    private final Map<PkiId, Word> words = BoundedMap.ofLastPut(MOST);

    LaggingPeers(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** A peer keeps no block from this number on. */
    void said(PkiId peer, long limit) {
        words.put(peer, new Word(limit, scheduler.nanoTime()));
    }

    /** A peer has this block or asks for it. */
    void takes(PkiId peer, long number) {
        if (refuses(peer, number)) {
            words.remove(peer);
        }
    }

    /** Whether a peer would have refused a block the last time we heard of it. */
    boolean refuses(PkiId peer, long number) {
        Word word = words.get(peer);
        return word != null && word.holdsFor(number) && scheduler.nanoTime() - word.at() < MEMORY;
    }

    /** Whether that was so lately that it is not even to be offered the block. */
    boolean isBackedOff(PkiId peer, long number) {
        Word word = words.get(peer);
        return word != null && refuses(peer, number) && scheduler.nanoTime() - word.at() < BACK_OFF;
    }
}
