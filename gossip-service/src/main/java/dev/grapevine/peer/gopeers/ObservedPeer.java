package dev.grapevine.peer.gopeers;

import dev.grapevine.proto.PkiId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The evidence of how one Go peer of this organisation gets a channel's blocks. Times are those of the scheduler. */
final class ObservedPeer {
    enum Kind {
        UNKNOWN,
        /** It keeps up with blocks that no Grapevine peer has given away. */
        SUPPLIED,
        /** It has stayed behind without them. */
        DEPENDENT
    }

    /** A Go peer announces its height every four seconds. State transfer usually takes longer than this. */
    private static final Duration PROMPT = Duration.ofSeconds(6);

    private static final int PROMPT_RISES = 2;
    /** Alive messages over this time show that an announcement would have arrived too. */
    private static final Duration IN_CONTACT = Duration.ofMillis(4500);

    private final PkiId id;
    private Kind kind = Kind.UNKNOWN;
    private long height;
    private int promptRises;
    private boolean elects;
    private boolean requestsState;
    private @Nullable Long behindSince;
    private @Nullable Long firstHeardAt;
    private long lastHeardAt;

    ObservedPeer(PkiId id) {
        this.id = id;
    }

    PkiId id() {
        return id;
    }

    Kind kind() {
        return kind;
    }

    long height() {
        return height;
    }

    boolean elects() {
        return elects;
    }

    boolean requestsState() {
        return requestsState;
    }

    /** Notes the announced height, and whether the last block below it is one that Grapevine peers have kept to themselves. */
    void announces(long announced, boolean isWithheld, long now) {
        if (announced == height) {
            return;
        }
        boolean isPrompt = isWithheld && announced > height && !isBehindFor(PROMPT, now);
        promptRises = isPrompt ? promptRises + 1 : 0;
        kind = promptRises >= PROMPT_RISES ? Kind.SUPPLIED : kind;
        height = announced;
        restartWait();
    }

    /** Compares the peer with this peer's ledger. */
    void compare(long ownHeight, long heardAt, long now) {
        if (Long.compareUnsigned(height, ownHeight) >= 0) {
            restartWait();
        } else if (behindSince == null) {
            behindSince = now;
        } else if (heardAt >= behindSince) {
            firstHeardAt = firstHeardAt == null ? heardAt : firstHeardAt;
            lastHeardAt = heardAt;
        }
    }

    void restartWait() {
        behindSince = null;
        firstHeardAt = null;
    }

    boolean isBehindFor(Duration time, long now) {
        return behindSince != null && now - behindSince >= time.toNanos();
    }

    /** Concludes that a peer of unknown kind depends on Grapevine peers, if it is alive and has made no progress for so long. */
    void judge(Duration timeout, long now) {
        boolean isInContact = firstHeardAt != null && lastHeardAt - firstHeardAt >= IN_CONTACT.toNanos();
        if (kind == Kind.UNKNOWN && isInContact && isBehindFor(timeout, now)) {
            kind = Kind.DEPENDENT;
        }
    }

    void tookPartInElection() {
        elects = true;
    }

    /** State transfer may explain the progress that this peer has seemed to make by itself. */
    void requestedState() {
        requestsState = true;
        promptRises = 0;
        kind = kind == Kind.SUPPLIED ? Kind.UNKNOWN : kind;
    }

    void forgetKind() {
        kind = Kind.UNKNOWN;
        promptRises = 0;
        restartWait();
    }

    /** The peer may return with other settings. One that has supplied itself is still believed to; if that is wrong, a finding names it. */
    void lost() {
        elects = false;
        requestsState = false;
        kind = kind == Kind.DEPENDENT ? Kind.UNKNOWN : kind;
        restartWait();
    }
}
