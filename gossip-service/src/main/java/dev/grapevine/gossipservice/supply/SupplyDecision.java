package dev.grapevine.gossipservice.supply;

import dev.grapevine.channel.OrdererContact;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.gossipservice.supply.SupplyFacts.Fact;
import java.time.Duration;
import java.util.Set;

/**
 * A peer's part in supplying its zone with a channel's blocks, as a pure function of the previous decision and the present facts. A leader
 * always pulls. A follower stands in while no other peer announces a working stream, so the election only saves connections.
 *
 * <p>A follower that stands in for a Go leader becomes the leader if the Go leader is not static, the follower pushes
 * blocks to Go peers, and the follower's PKI-ID is smaller than the leader's.
 */
public final class SupplyDecision {
    /** After this time without a stream, every other Grapevine peer has tried too. A ledger that takes no block for so long is stuck. */
    public static final Duration LASTING = Duration.ofSeconds(5);

    /** An election takes less than this time with Fabric's defaults. */
    private static final Duration ELECTION = Duration.ofSeconds(30);

    /** The time in which a starting peer learns the roles of the others. */
    private static final Duration STARTUP = Duration.ofMillis(2500);

    /** One follower stands in at once, the first four after this time, and all after twice this time. */
    private static final Duration WAVE = Duration.ofMillis(750);

    private static final int SECOND_WAVE = 4;

    /** During an outage, only so many leaders and so many followers keep a short backoff. */
    private static final int URGENT_PEERS = 8;

    private final SupplyFacts facts;
    private final SupplyHistory history;
    private final Duty duty;
    private final SupplyRole role;

    private SupplyDecision(SupplyFacts facts, SupplyHistory history, Duty previousDuty, SupplyRole previousRole) {
        this.facts = facts;
        this.history = history;
        this.duty = dutyAfter(previousDuty);
        this.role = roleAfter(previousRole);
    }

    /** The state of a peer that has just joined, and knows nothing yet. */
    public static SupplyDecision beginningAt(long now) {
        return new SupplyDecision(
                new SupplyFacts(Set.of(), 0, now),
                SupplyHistory.beginningAt(now),
                Duty.AWAITING_TURN,
                SupplyRole.FOLLOWING);
    }

    public SupplyDecision next(SupplyFacts present) {
        return new SupplyDecision(present, history.with(present, role), duty, role);
    }

    /** A block has come by gossip before this peer has pulled it. That takes effect with the next facts. */
    public SupplyDecision withGossipedBlock() {
        return history.leaderHasFailed() ? new SupplyDecision(this, history.withGossipedBlock()) : this;
    }

    private SupplyDecision(SupplyDecision same, SupplyHistory history) {
        this.facts = same.facts;
        this.history = history;
        this.duty = same.duty;
        this.role = same.role;
    }

    private Duty dutyAfter(Duty previous) {
        if (facts.is(Fact.HALTED)) {
            return Duty.HALTED;
        }
        if (facts.is(Fact.LEADS)) {
            return Duty.LEADING;
        }
        if (mayStandIn()) {
            if (!isSupplied() && (facts.is(Fact.PULLS) || facts.is(Fact.BLOCK_IS_LATE) || isOurTurn())) {
                return Duty.STANDING_IN;
            }
            if (facts.is(Fact.BLOCK_IS_LATE)) {
                return Duty.SEEKING_LATE_BLOCK;
            }
            // A new supplier may begin to doubt its stream too. Two such stand-ins would relieve each other for ever.
            if (previous.standsIn() && facts.is(Fact.STREAM_IN_DOUBT) && !hasSupplyLasted(LASTING)) {
                return Duty.OUTWAITING_SUPPLIER;
            }
        }
        return facts.is(Fact.UNSERVED) ? Duty.UNSERVED : idleDuty();
    }

    private Duty idleDuty() {
        if (isSupplied()) {
            return Duty.FOLLOWING;
        }
        if (!mayStandIn()) {
            return facts.is(Fact.HAS_FALLBACK) ? Duty.EXPECTING_NO_BLOCKS : Duty.WITHOUT_FALLBACK;
        }
        return facts.is(Fact.TRAILS) ? Duty.TRAILING : Duty.AWAITING_TURN;
    }

    /** Without the fallback, only a peer that could have been elected connects, and only for a leader that is known to have failed. */
    private boolean mayStandIn() {
        return facts.is(Fact.HAS_FALLBACK)
                ? history.expectsBlocks()
                : facts.is(Fact.ELECTS) && history.leaderHasFailed();
    }

    private boolean isOurTurn() {
        Duration wait = WAVE.multipliedBy(facts.rank() == 0 ? 0 : facts.rank() < SECOND_WAVE ? 1 : 2);
        return !facts.is(Fact.TRAILS) && hasSupplyLasted(wait) && hasPassed(STARTUP.plus(wait), history.startedAt());
    }

    /** Whether the organisation has been with or without another supplier, as it is now, for so long. */
    private boolean hasSupplyLasted(Duration time) {
        return hasPassed(time, history.supplyChangedAt());
    }

    private boolean hasPassed(Duration time, long since) {
        return facts.now() - since >= time.toNanos();
    }

    private SupplyRole roleAfter(SupplyRole previous) {
        boolean leads = facts.is(Fact.LEADS);
        boolean isFit = (duty == Duty.LEADING || duty.standsIn()) && !isHindered();
        if (isFit && facts.is(Fact.STREAM_WORKS)) {
            return leads ? SupplyRole.LEADING : SupplyRole.STANDING_IN;
        }
        // A stream that is only being opened or replaced changes no announcement.
        if (isFit && (facts.is(Fact.RECONNECTING) || !facts.is(Fact.PULLS))) {
            return previous;
        }
        return leads ? SupplyRole.UNABLE : SupplyRole.FOLLOWING;
    }

    private boolean isHindered() {
        return facts.is(Fact.SHUTTING_DOWN)
                || facts.is(Fact.CANNOT_COMMIT)
                || facts.is(Fact.TRAILS)
                || facts.is(Fact.STREAM_PAUSED);
    }

    public Duty duty() {
        return duty;
    }

    /** The role that this peer announces. */
    public SupplyRole role() {
        return role;
    }

    /** The state of its stream that this peer announces. */
    public OrdererContact contact() {
        if (role.supplies()) {
            return facts.is(Fact.STREAM_IN_DOUBT) ? OrdererContact.REACHED : OrdererContact.UNSTATED;
        }
        if (!duty.pulls()) {
            return OrdererContact.UNSTATED;
        }
        if (facts.is(Fact.STREAM_WORKS)) {
            return OrdererContact.REACHED;
        }
        return facts.is(Fact.CUT_OFF) ? OrdererContact.FAILING : OrdererContact.UNSTATED;
    }

    /** Whether another peer of the organisation announces a stream on which this peer can rely. */
    public boolean isSupplied() {
        return facts.is(Fact.SUPPLIED);
    }

    /** Whether the stream is retried with a short backoff. */
    public boolean isUrgent() {
        return !isSupplied() && (role.supplies() || facts.rank() < URGENT_PEERS);
    }

    /** Whether pulled blocks are pushed. A follower keeps the old blocks that it pulls for itself. */
    public boolean shares() {
        return facts.is(Fact.PUSHES) && (duty == Duty.LEADING || (duty.standsIn() && !facts.is(Fact.UNSERVED)));
    }

    /** Whether this peer may stand for election, or go on leading. */
    public boolean isEligible() {
        boolean mayMissLeader = facts.is(Fact.TRAILS) && facts.is(Fact.HEARS_LATE);
        // A Go peer pulls only once it is elected, so a peer that cannot supply blocks makes way, and then relies on
        // the Go peers.
        boolean blocksGoPeers = facts.is(Fact.SIBLING_SILENT) && (facts.is(Fact.STREAM_LOST) || isHindered());
        return !facts.is(Fact.CANNOT_SIGN) && !facts.is(Fact.CANNOT_COMMIT) && !mayMissLeader && !blocksGoPeers;
    }

    /** Whether this peer could take the place of a leader that will never announce a stream. That leader's Go followers rely on pushes. */
    public boolean couldReplaceGoLeader() {
        return role == SupplyRole.STANDING_IN
                && facts.is(Fact.PUSHES)
                && facts.is(Fact.INCLUDES_GO_PEERS)
                && !facts.is(Fact.STREAM_IN_DOUBT);
    }

    public SupplyState state() {
        boolean mayBeSuppliedSilently = facts.is(Fact.SIBLING_SILENT) && !facts.is(Fact.SIBLING_UNABLE);
        boolean anyPulls = facts.is(Fact.SIBLING_PULLS) || facts.is(Fact.OTHER_ZONE_PULLS);
        if (facts.is(Fact.CUT_OFF)) {
            if (anyPulls) {
                return SupplyState.BYPASSED;
            }
            return !facts.is(Fact.LEADS) && mayBeSuppliedSilently ? SupplyState.UNCERTAIN : SupplyState.CUT_OFF;
        }
        if (facts.is(Fact.ORDERER_LOST)) {
            return SupplyState.DEGRADED;
        }
        boolean isBarred = duty == Duty.WITHOUT_FALLBACK || duty == Duty.EXPECTING_NO_BLOCKS;
        boolean hasWaited = hasSupplyLasted(facts.is(Fact.ELECTS) ? ELECTION : LASTING);
        return isBarred && hasWaited && !anyPulls && !mayBeSuppliedSilently
                ? SupplyState.LEADERLESS
                : SupplyState.SOUND;
    }

    /** Whether a doubt about this peer's stream concerns the organisation, and is not reported as a lost stream already. */
    public boolean reportsDoubt() {
        boolean isCovered = isSupplied() && !facts.is(Fact.BLOCK_IS_LATE);
        return !isCovered && duty != Duty.HALTED && state() != SupplyState.CUT_OFF;
    }

    /** Whether the decision is likely to change within a second. */
    public boolean isChanging() {
        return duty == Duty.AWAITING_TURN || facts.is(Fact.RECONNECTING);
    }
}
