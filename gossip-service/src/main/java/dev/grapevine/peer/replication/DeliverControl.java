package dev.grapevine.peer.replication;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.OrdererContact;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.peer.gopeers.GoSupply;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.StateTransfer;
import dev.grapevine.state.deliver.DeliverClient;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this peer pulls a channel's blocks from the ordering service. A leader always pulls. A follower stands in while no other peer
 * of its organisation announces a working stream, so the election only saves connections. On the loop only.
 */
final class DeliverControl {
    private static final Logger log = LoggerFactory.getLogger(DeliverControl.class);

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration WHILE_CHANGING = Duration.ofMillis(250);

    /** A stream that is replaced within this time changes no announcement. */
    private static final Duration RECONNECT = Duration.ofSeconds(1);

    /** After this time without a stream, every other Grapevine peer has tried too. A ledger that takes no block for so long is stuck. */
    private static final Duration LASTING = Duration.ofSeconds(5);

    /** An election takes less than this time with Fabric's defaults. */
    private static final Duration ELECTION = Duration.ofSeconds(30);

    /** The time in which a starting peer learns the roles of the others. */
    private static final Duration STARTUP = Duration.ofMillis(2500);

    /** One follower stands in at once, the first four after this time, and all after twice this time. */
    private static final Duration WAVE = Duration.ofMillis(750);

    private static final int SECOND_WAVE = 4;

    /** During an outage, only so many leaders and so many followers keep a short backoff. */
    private static final int URGENT_PEERS = 8;

    /** A stand-in races the pushes of a Go leader. Within this many blocks, a duplicate is cheaper than a new stream. */
    private static final int NEAR = 16;

    /** Heights of blocks that are committed within this time share one signature. */
    private static final Duration HEIGHT_DELAY = Duration.ofMillis(50);

    private final PeerNode peer;
    private final Scheduler scheduler;
    private final GossipChannel channel;
    private final BlockPipeline blocks;
    private final StateTransfer state;
    private final DeliverClient deliver;
    private final GoSupply goPeers;
    private final AnnouncedRoles others;
    private final Alarm review;
    private final Alarm heights;

    private SupplyRole role = SupplyRole.FOLLOWING;
    private boolean running;
    private boolean leads;
    private boolean standsIn;
    /** Whether the application has added a block since the last pulled one. The channel may then need no orderer. */
    private boolean hasApplicationBlocks;

    private long startedAt;
    private long supplyingSince;
    private long lastUnsuppliedAt;

    /** Since when no other peer has announced a working stream; null while one does. */
    private @Nullable Long unsuppliedSince;

    /** A static follower stands in only once a leader or a submission has shown that its organisation uses the ordering service. */
    private boolean expectsBlocks;

    /** Whether a leader has been unable to supply blocks, and no leader has supplied any since. */
    private boolean leaderHasFailed;

    DeliverControl(
            PeerNode peer,
            GossipChannel channel,
            BlockPipeline blocks,
            StateTransfer state,
            DeliverClient deliver,
            GoSupply goPeers) {
        this.goPeers = goPeers;
        this.peer = peer;
        this.scheduler = peer.ports().member().scheduler();
        this.channel = channel;
        this.blocks = blocks;
        this.state = state;
        this.deliver = deliver;
        this.others = new AnnouncedRoles(peer.discovery(), channel);
        this.review = new Alarm(scheduler);
        this.heights = new Alarm(scheduler);
        this.expectsBlocks = isElecting();
    }

    void start() {
        running = true;
        startedAt = scheduler.nanoTime();
        review();
    }

    void stop() {
        running = false;
        review.cancel();
        heights.cancel();
        goPeers.stop();
        deliver.stop();
    }

    void leads(boolean now) {
        leads = now;
        review();
    }

    /** Reacts to a peer's death or new state info. */
    void peerChanged(PkiId other) {
        if (others.isSupplier(other) || (standsIn && others.of(other).supplies())) {
            review();
        }
    }

    void transactionOrdered(long height, Duration batchTimeout) {
        deliver.check().awaited().accepted(height, batchTimeout);
        expectsBlocks = true;
        deliver.signOfLife();
    }

    /** A block has come by gossip before this peer has pulled it. */
    void blockArrived() {
        leaderHasFailed &= isSupplied();
    }

    /** Whether the stream should be opened anew behind its next block, which comes another way. */
    boolean skips(long number, long height) {
        return state.isElsewhere(number) && !(role == SupplyRole.STANDING_IN && height - number < NEAR);
    }

    /** Passes on a pulled block, unless it is an old one that a follower pulls for itself. */
    void share(VerifiedBlock block) {
        hasApplicationBlocks = false;
        if (shares()) {
            channel.gossip(block);
        }
    }

    void shareFromApplication(VerifiedBlock block) {
        hasApplicationBlocks = true;
        channel.gossip(block);
    }

    private boolean shares() {
        return pushes() && (leads || (standsIn && !state.needsOrderer()));
    }

    /** Peers that get no pushes ask for blocks by their height, and must not wait for the next state info. */
    void blockCommitted() {
        if (role.supplies() && !pushes()) {
            heights.setAtLatest(HEIGHT_DELAY, others::sendHeightToLagging);
        }
    }

    /** Starts or stops the deliver client, and announces this peer's role. */
    void review() {
        if (!running) {
            return;
        }
        observeOthers();

        boolean isLate = deliver.check().awaited().isLate();
        boolean isNeeded =
                !leads && (!isSupplied() || isLate || outwaitsSupplier()) && !blocks.isHalted() && mayStandIn();
        standIn(isNeeded && (deliver.isRunning() || isLate || isOurTurn()));
        deliver.setUrgent(!isSupplied() && (role.supplies() || others.isAmongFirst(URGENT_PEERS, role)));
        if (blocks.isHalted() || !(leads || standsIn || state.needsOrderer())) {
            deliver.stop();
        } else if (!deliver.isRunning()) {
            deliver.start();
        }
        deliver.reviewWitnesses();
        announce(currentRole());
        goPeers.look(
                shares() || hasApplicationBlocks,
                deliver.reach().isLostFor(RECONNECT) && !others.anySupplies() && !hasApplicationBlocks);
        review.set((isNeeded && !standsIn) || isReconnecting() ? WHILE_CHANGING : PERIOD, this::review);
    }

    private void announce(SupplyRole now) {
        if (!role.supplies()) {
            supplyingSince = scheduler.nanoTime();
        }
        role = now;
        channel.roles().announce(role, contact());
        if (role.supplies() && !hasPassed(LASTING, supplyingSince)) {
            // A new supplier may have pulled blocks before it knew the peers that wait for them.
            others.sendHeightToLagging();
        }
    }

    /** A new supplier may begin to doubt its stream too. Two such stand-ins would relieve each other for ever, and no third one would try. */
    private boolean outwaitsSupplier() {
        return standsIn && deliver.check().isInDoubt() && !hasPassed(LASTING, lastUnsuppliedAt);
    }

    private void observeOthers() {
        lastUnsuppliedAt = isSupplied() ? lastUnsuppliedAt : scheduler.nanoTime();
        if (others.hasSupplierFor(deliver.check().isInDoubt() ? SupplyRole.FOLLOWING : role)) {
            unsuppliedSince = null;
        } else if (unsuppliedSince == null) {
            unsuppliedSince = scheduler.nanoTime();
        }
        leaderHasFailed = isSupplied()
                ? others.isSuppliedByStandIn()
                : role != SupplyRole.LEADING
                        && (leaderHasFailed
                                || role == SupplyRole.UNABLE
                                || others.any(SupplyRole.UNABLE)
                                || others.anySupplies());
        expectsBlocks = expectsBlocks || isSupplied() || leaderHasFailed || others.any(SupplyRole.UNKNOWN);
    }

    /** Without the fallback, only a peer that could have been elected connects, and only for a leader that is known to have failed. */
    private boolean mayStandIn() {
        boolean hasFallback = peer.settings().state().ordererFallback() && others.areExchanged();
        return hasFallback ? expectsBlocks : (isElecting() && leaderHasFailed);
    }

    private boolean isOurTurn() {
        if (unsuppliedSince == null || state.isTrailing()) {
            return false;
        }
        int wave = others.isAmongFirst(1, role) ? 0 : others.isAmongFirst(SECOND_WAVE, role) ? 1 : 2;
        Duration wait = WAVE.multipliedBy(wave);
        return hasPassed(wait, unsuppliedSince) && hasPassed(STARTUP.plus(wait), startedAt);
    }

    private void standIn(boolean now) {
        if (now && !standsIn) {
            log.info(
                    "Standing in for the leader, because {}: channel={}",
                    isSupplied()
                            ? "an accepted transaction has brought no block"
                            : "no peer announces a stream from the ordering service",
                    channel.id());
        } else if (standsIn && !now && !leads) {
            log.info("No longer standing in for the leader: channel={}", channel.id());
        }
        standsIn = now;
    }

    private SupplyRole currentRole() {
        boolean isFit = (leads || standsIn) && !isHindered();
        if (isFit && deliver.reach().isWorking()) {
            return leads ? SupplyRole.LEADING : SupplyRole.STANDING_IN;
        }
        if (isFit && isReconnecting()) {
            return role;
        }
        return leads ? SupplyRole.UNABLE : SupplyRole.FOLLOWING;
    }

    SupplyRole role() {
        return role;
    }

    OrdererContact contact() {
        if (role.supplies()) {
            return deliver.check().isInDoubt() ? OrdererContact.REACHED : OrdererContact.UNSTATED;
        }
        if (deliver.reach().isWorking()) {
            return OrdererContact.REACHED;
        }
        return deliver.isCutOff() ? OrdererContact.FAILING : OrdererContact.UNSTATED;
    }

    private boolean isHindered() {
        return peer.isHandingOver() || !blocks.canCommit() || state.isTrailing() || deliver.isPausedFor(LASTING);
    }

    private boolean isReconnecting() {
        return deliver.reach().isLostFor(Duration.ZERO) && !deliver.reach().isLostFor(RECONNECT);
    }

    private boolean pushes() {
        return peer.settings().deliver().blockGossipEnabled();
    }

    private boolean isElecting() {
        return peer.settings().election().useLeaderElection();
    }

    private boolean hasPassed(Duration time, long since) {
        return scheduler.nanoTime() - since >= time.toNanos();
    }

    /** Whether another peer of the organisation announces a working stream. */
    boolean isSupplied() {
        return unsuppliedSince == null;
    }

    SupplyState supply() {
        if (deliver.isCutOff()) {
            if (others.anySupplies()) {
                return SupplyState.BYPASSED;
            }
            return !leads && mayBeSuppliedSilently() ? SupplyState.UNCERTAIN : SupplyState.CUT_OFF;
        }
        if (deliver.hasLostOrderer()) {
            return SupplyState.DEGRADED;
        }
        boolean isIdle = !deliver.isRunning() && !blocks.isHalted() && !mayStandIn();
        return isIdle
                        && unsuppliedSince != null
                        && hasPassed(isElecting() ? ELECTION : LASTING, unsuppliedSince)
                        && !others.anySupplies()
                        && !mayBeSuppliedSilently()
                ? SupplyState.LEADERLESS
                : SupplyState.SOUND;
    }

    /** Says why the organisation may be missing blocks, although this peer does not report a lost stream. */
    Optional<String> doubt() {
        boolean isCovered = isSupplied() && !deliver.check().awaited().isLate();
        return isCovered || blocks.isHalted() || supply() == SupplyState.CUT_OFF
                ? Optional.empty()
                : deliver.check().lastingDoubt();
    }

    private boolean mayBeSuppliedSilently() {
        return others.any(SupplyRole.UNKNOWN) && !others.any(SupplyRole.UNABLE);
    }

    /** Whether the only peers that may still supply blocks are those that pull only when they are elected, such as Go peers. */
    boolean dependsOnElection() {
        return !isSupplied() && (deliver.reach().isLostFor(LASTING) || isHindered()) && others.any(SupplyRole.UNKNOWN);
    }

    /** Whether this peer stands in for a leader that will never announce a stream. Go followers rely on pushes. */
    boolean standsInForGood(PkiId leader) {
        return role == SupplyRole.STANDING_IN
                && pushes()
                && !deliver.check().isInDoubt()
                && goPeers.hearsElection()
                && others.of(leader) == SupplyRole.UNKNOWN;
    }
}
