package dev.grapevine.channel.spread;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Route;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A block that other peers have announced, or of which a copy is being verified. */
final class AnnouncedBlock {
    private static final int MAX_SOURCES = 8;
    private static final int MAX_HANDED = 16;
    private static final int MAX_GUESSES = 2;

    /**
     * A block, or an offer of it, that a peer has handed to us.
     *
     * @param route empty where it came from a peer that knows no routes
     */
    record Handed(PkiId from, @Nullable Route route, boolean copy) {}

    private final BlockName name;
    private final PkiId discoverer;
    private final long since;
    private final Deque<PkiId> sources = new ArrayDeque<>();
    private final List<PkiId> announcers = new ArrayList<>();
    private final List<Handed> handed = new ArrayList<>();
    private FetchStage stage = FetchStage.ANNOUNCED;

    /** The peer that the stage refers to. */
    private PkiId source;

    /** Whether the tree has failed to bring the block, so that other peers may lack it too. */
    private boolean sought;

    private boolean isLarge;

    /** Busy links excuse the block until this time. */
    private long excusedUntil;

    /** The time of the first announcement, or of the latest request or promise. */
    private long expectedAt;

    private int guesses;
    private final Alarm alarm;

    /**
     * One that was just heard of.
     *
     * @param discoverer on whose word we know of it
     * @param alarm the timer of the stages
     */
    AnnouncedBlock(BlockName name, PkiId discoverer, long since, Alarm alarm) {
        this.alarm = alarm;
        this.name = name;
        this.discoverer = discoverer;
        this.since = since;
        this.source = discoverer;
        expect(since);
    }

    BlockName name() {
        return name;
    }

    PkiId discoverer() {
        return discoverer;
    }

    long since() {
        return since;
    }

    void announcedBy(PkiId peer) {
        if (announcers.size() < MAX_SOURCES && !announcers.contains(peer)) {
            announcers.add(peer);
            sources.add(peer);
        }
    }

    void markLarge() {
        isLarge = true;
    }

    boolean isLarge() {
        return isLarge;
    }

    FetchStage stage() {
        return stage;
    }

    PkiId source() {
        return source;
    }

    boolean reliesOn(PkiId peer) {
        return stage.reliesOnSource() && source.equals(peer);
    }

    void enter(FetchStage next, PkiId peer) {
        stage = next;
        source = peer;
        if (next.reliesOnSource()) {
            sources.remove(peer);
        }
    }

    /** Notes that the block has been announced, promised or requested. */
    void expect(long now) {
        excusedUntil = since + SpreadTuning.LONGEST_TRANSFER.toNanos();
        expectedAt = now;
    }

    /**
     * Notes the arrival of another block. A link keeps its copies in order, so one that was promised after this one shows that this one was dropped.
     * Without both promises, the other block must have been expected much later.
     */
    void compareWith(AnnouncedBlock arrived, PkiId from) {
        long lead = arrived.expectedAt - expectedAt;
        boolean arePromised = reliesOn(from) && stage == FetchStage.PROMISED && arrived.stage == FetchStage.PROMISED;
        boolean isOvertaken = arePromised
                ? lead > 0
                : (reliesOn(from) || !stage.reliesOnSource())
                        && lead > LargeBlockWait.LONGEST.toNanos()
                        && Long.compareUnsigned(arrived.name.number(), name.number()) > 0;
        if (isOvertaken) {
            excusedUntil = since;
        }
    }

    /** Whether traffic on the links may be this block, or messages that it waits behind. */
    boolean mayBeQueued(long now) {
        return now - excusedUntil < 0;
    }

    boolean isAnnounced() {
        return !announcers.isEmpty();
    }

    List<PkiId> announcers() {
        return announcers;
    }

    void handedOver(Handed part) {
        if (handed.size() < MAX_HANDED) {
            handed.add(part);
        }
    }

    List<Handed> handed() {
        return handed;
    }

    /** The next peer to ask; null if no peer is left. */
    @Nullable
    PkiId nextSource() {
        return sources.peek();
    }

    /** Whether one more peer that has not announced the block may be asked; counts the guess. */
    boolean mayGuess() {
        return isAnnounced() && guesses++ < MAX_GUESSES;
    }

    /** Marks the block as overdue: the tree should have brought it by now. */
    void seek() {
        sought = true;
    }

    boolean isSought() {
        return sought;
    }

    Alarm alarm() {
        return alarm;
    }
}
