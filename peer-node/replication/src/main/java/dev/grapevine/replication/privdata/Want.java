package dev.grapevine.replication.privdata;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.SetId;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A missing set with its own clock. Time passes in rounds: within a round each peer is asked once at most, and the rounds grow from a second
 * to an hour. So a set that nobody has costs little and delays no other.
 */
final class Want {
    /** Seconds of the first rounds. */
    private static final int[] FIRST_ROUNDS = {1, 2, 4, 8, 15, 30};
    /** How long the first peer has before a second one is asked as well. */
    static final long HEDGE = Duration.ofMillis(500).toNanos();

    private static final long FIRST_HOUR = Duration.ofHours(1).toNanos();
    private static final int PEERS_A_ROUND = 8;
    private static final int REPLIES_KEPT = 16;

    /** A peer's part in the search for a set. Peers say nothing to a requester that is not entitled, so that looks like no data. */
    enum Reply {
        ASKED("asked"),
        NO_ANSWER("no answer"),
        NO_DATA("no data"),
        MISMATCH("does not fit");

        final String text;

        Reply(String text) {
            this.text = text;
        }
    }

    MissingSet set;
    /** Whether the set's block is committed; before that the set is wanted in advance. */
    boolean committed;
    /** Whether our own identity fails the member policy, so that nobody would give us the set. */
    boolean unobtainable;
    /** Whether no peer is left to ask in this round. */
    boolean exhausted;
    /** Answers with a payload that the ledger is looking at. */
    int offers;

    final long admitted;
    final Map<RemotePeer, Reply> replies = BoundedMap.ofLastPut(REPLIES_KEPT);
    private final Set<RemotePeer> tried = new HashSet<>();
    private final boolean ofNewBlock;
    private int askedInRound;
    private int rounds;
    private boolean inRound;
    private boolean hasAskedAgain;
    private long roundEnd;
    private long nextAsk;
    private long begun;

    Want(MissingSet set, boolean ofNewBlock, long now) {
        this.set = set;
        this.ofNewBlock = ofNewBlock;
        this.admitted = now;
        restart(now);
    }

    SetId id() {
        return set.id();
    }

    /** Number of rounds that are over. */
    int rounds() {
        return rounds;
    }

    /** Whether this is the first round for a set of a new block, which a reader may be waiting for. */
    boolean isUrgent() {
        return ofNewBlock && rounds == 0;
    }

    /** Even without {@link Reconciliation}, a set is pulled in its first rounds. A new block's set is also pulled up to the threshold. */
    boolean hasHadFirstAttempts(long now, SettingValues config) {
        return isPastFirstRounds()
                && (!ofNewBlock
                        || now - begun
                                >= config.get(PrivateDataKeys.PULL_RETRY_THRESHOLD)
                                        .toNanos());
    }

    private boolean isPastFirstRounds() {
        return rounds >= FIRST_ROUNDS.length;
    }

    /** Begins with the first round again. */
    void restart(long now) {
        rounds = 0;
        begun = now;
        nextAsk = now;
        endRound();
    }

    private void endRound() {
        inRound = false;
        hasAskedAgain = false;
        tried.clear();
        askedInRound = 0;
        exhausted = false;
    }

    /** Ends the round if its time is over, and tells whether a peer may be asked now. */
    boolean isDue(long now) {
        if (inRound && now - roundEnd >= 0) {
            rounds++;
            endRound();
        }
        return !exhausted && offers == 0 && now - nextAsk >= 0;
    }

    /** Nanoseconds until time alone makes the set due. */
    long untilDue(long now) {
        long hedge = !exhausted && nextAsk - now > 0 ? nextAsk - now : Long.MAX_VALUE;
        return inRound ? Math.min(hedge, roundEnd - now) : hedge;
    }

    boolean mayAsk(RemotePeer peer) {
        return askedInRound < PEERS_A_ROUND && !tried.contains(peer);
    }

    /** @param jitter stretches a round that begins now */
    void asked(RemotePeer peer, long now, SettingValues config, double jitter) {
        if (!inRound) {
            inRound = true;
            roundEnd = now + (long) (length(now, config).toNanos() * jitter);
        }
        tried.add(peer);
        askedInRound++;
        nextAsk = now + HEDGE;
        replies.put(peer, Reply.ASKED);
    }

    private Duration length(long now, SettingValues config) {
        if (!isPastFirstRounds()) {
            return Collections.min(List.of(
                    Duration.ofSeconds(FIRST_ROUNDS[rounds]), config.get(PrivateDataKeys.RECONCILE_SLEEP_INTERVAL)));
        }
        return now - begun < FIRST_HOUR
                ? config.get(PrivateDataKeys.RECONCILE_SLEEP_INTERVAL)
                : config.get(PrivateDataKeys.DEPRIORITIZED_DATA_RECONCILER_INTERVAL);
    }

    /** A peer has not given the set, so the next peer may be asked at once. */
    void failed(RemotePeer peer, Reply reply, long now) {
        replies.put(peer, reply);
        nextAsk = now;
    }

    /** A peer's answer may have been too full for the set, so the peer is asked again. */
    void leftOut(RemotePeer peer, long now) {
        askedInRound -= tried.remove(peer) ? 1 : 0;
        exhausted = false;
        nextAsk = now;
    }

    /** A peer that gave no response is alive, so it is asked again. That happens once in a round, because it may be refusing this set. */
    void heardFrom(RemotePeer peer, long now) {
        if (!hasAskedAgain && tried.contains(peer) && replies.get(peer) == Reply.NO_ANSWER) {
            hasAskedAgain = true;
            leftOut(peer, now);
        }
    }

    /** Peers have come or gone: a newcomer is asked without waiting for the next round, and so is a peer that comes back. */
    void peersChanged(Set<RemotePeer> present) {
        tried.retainAll(present);
        askedInRound = 0;
        exhausted = false;
    }
}
