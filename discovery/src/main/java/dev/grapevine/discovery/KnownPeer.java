package dev.grapevine.discovery;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Timestamp;
import java.util.Optional;

/** One row of the table of peers. */
final class KnownPeer {
    enum Presence {
        /** Heard of within the expiration timeout. */
        ALIVE,
        /** Silent; we try to reach it from time to time. */
        DEAD,
        /** Gone from every view; only the timestamp remains, which refuses the peer's old messages. */
        FORGOTTEN
    }

    /** What this node has seen of the end of a peer that is not alive. */
    enum Ending {
        /** Another peer, or the snapshot, has listed it as dead. */
        UNSEEN,
        /** It has stopped responding, so it may be paused or cut off. */
        SILENT,
        /** Its port is closed. */
        REFUSED,
        /** It has sent a leave message. */
        LEFT,
        /** It shares no channel with this node any more. */
        PARTED;

        boolean isOrderly() {
            return this == LEFT || this == PARTED;
        }
    }

    private final Optional<MspId> organisation;
    private final Recency recency = new Recency();
    private Alive last;
    private NetworkMember member;
    private Presence presence;
    private Ending ending = Ending.UNSEEN;
    private long news;
    private boolean pushed;
    private boolean spared;

    KnownPeer(
            Alive first,
            Optional<MspId> organisation,
            Timestamp time,
            String internalEndpoint,
            Presence presence,
            long wallNanos,
            long now) {
        this.organisation = organisation;
        this.last = first;
        this.member = first.member(internalEndpoint);
        this.presence = presence;
        this.news = now;
        recency.take(time, wallNanos);
    }

    PkiId pkiId() {
        return last.pkiId();
    }

    /** As it was known when the peer was first heard of. */
    Optional<MspId> organisation() {
        return organisation;
    }

    /** The last message taken as news. */
    Alive last() {
        return last;
    }

    NetworkMember member() {
        return member;
    }

    Presence presence() {
        return presence;
    }

    boolean isAlive() {
        return presence == Presence.ALIVE;
    }

    boolean isForgotten() {
        return presence == Presence.FORGOTTEN;
    }

    boolean isNews(Timestamp time, long wallNanos) {
        return recency.isNews(time, wallNanos, !isAlive());
    }

    /** Takes news: whatever the peer was before, it now is {@code next}. */
    void take(Alive alive, Timestamp time, Presence next, long wallNanos, long now) {
        recency.take(time, wallNanos);
        last = alive;
        member = alive.member(member.internalEndpoint());
        presence = next;
        news = now;
        ending = Ending.UNSEEN;
        pushed = false;
        spared = false;
    }

    /** Alive messages up to this time are no news any more. */
    void outdate(Timestamp time, long wallNanos) {
        if (isNews(time, wallNanos)) {
            recency.take(time, wallNanos);
        }
    }

    Ending ending() {
        return ending;
    }

    /** Whether this node has declared the peer dead without a leave message. */
    boolean hasFailed() {
        return ending == Ending.SILENT || ending == Ending.REFUSED;
    }

    void ended(Ending how) {
        ending = how;
    }

    void become(Presence next) {
        presence = next;
    }

    /** Begins the silence of a probed peer, whose last alive message may be days older than its last sign of life. */
    void fellSilent(long now) {
        news = now;
    }

    /** Nanoseconds since the last news. */
    long silence(long now) {
        return now - news;
    }

    /** Whether the last message, learned otherwise, has yet to be passed on when it comes in by push. */
    boolean isUnpushedCopy(Alive alive) {
        return isAlive() && !pushed && alive.saysTheSameAs(last);
    }

    /** Notes that a sweep has left this dead peer in the table, and tells whether that is the first time since its last news. */
    boolean spare() {
        boolean first = !spared;
        spared = true;
        return first;
    }

    void markPushed() {
        pushed = true;
    }
}
