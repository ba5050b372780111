package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.OrdererContact;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.gossipservice.gopeers.GoPeerWatch;
import dev.grapevine.gossipservice.supply.Duty;
import dev.grapevine.gossipservice.supply.SupplyDecision;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.BlockSource;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.StateTransfer;
import dev.grapevine.state.deliver.DeliverClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a channel's {@link SupplyDecision}: it runs the deliver client, shares its blocks, and announces this peer's role. On the loop only. */
public final class DeliverControl {
    private static final Logger log = LoggerFactory.getLogger(DeliverControl.class);

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration WHILE_CHANGING = Duration.ofMillis(250);

    /** A stand-in races the pushes of a Go leader. Within this many blocks, a duplicate is cheaper than a new stream. */
    private static final int NEAR = 16;

    /** Heights of blocks that are committed within this time share one signature. */
    private static final Duration HEIGHT_DELAY = Duration.ofMillis(50);

    private final PeerNode peer;
    private final PkiId self;
    private final Scheduler scheduler;
    private final GossipChannel channel;
    private final StateTransfer state;
    private final DeliverClient deliver;
    private final GoPeerWatch goPeers;
    private final AnnouncedRoles others;
    private final SupplySensor sensor;
    private final Ledger ledger;
    private final ZoneEntrance entrance;
    private final Alarm review;
    private final Alarm heights;

    private SupplyDecision decision;
    /** The peer on which that decision relies. */
    private @Nullable PkiId supplier;

    /** The peer that has last pushed a block, or responded with one. */
    private @Nullable PkiId lastSender;

    private boolean running;
    private boolean leads;
    private boolean hasSubmitted;
    /** Whether the application has added a block since the last pulled one. */
    private boolean hasApplicationBlocks;

    private long supplyingSince;

    DeliverControl(
            PeerNode peer,
            GossipChannel channel,
            BlockPipeline blocks,
            StateTransfer state,
            DeliverClient deliver,
            Ledger ledger,
            ZoneEntrance entrance) {
        this.ledger = ledger;
        this.entrance = entrance;
        this.peer = peer;
        this.self = peer.ports().member().self().pkiId();
        this.scheduler = peer.ports().member().scheduler();
        this.channel = channel;
        this.state = state;
        this.deliver = deliver;
        this.goPeers = new GoPeerWatch(
                scheduler, channel, ledger, peer.waiting(), peer.settings().get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE));
        this.others = new AnnouncedRoles(peer.membership(), channel);
        this.sensor = new SupplySensor(peer, channel, blocks, state, deliver, others);
        this.review = new Alarm(scheduler);
        this.heights = new Alarm(scheduler);
        this.decision = SupplyDecision.beginningAt(scheduler.nanoTime());
    }

    void start() {
        running = true;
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

    /** Reacts to a peer's new state info. */
    void peerChanged(PkiId other) {
        if (other.equals(supplier)
                || (decision.duty().standsIn() && others.of(other).supplies())) {
            review();
        }
    }

    /** A peer is no longer alive, or has restarted. */
    void lost(PkiId other) {
        goPeers.lost(other);
        peerChanged(other);
    }

    void transactionOrdered(long height, Duration batchTimeout, Duration roundTrip) {
        deliver.check().awaited().accepted(height, batchTimeout, roundTrip);
        hasSubmitted = true;
        deliver.signOfLife();
    }

    /** A block has come by gossip before this peer has pulled it. */
    void blockArrived(PkiId from) {
        lastSender = from;
        decision = decision.withGossipedBlock();
    }

    void blocksFetched(PkiId from) {
        lastSender = from;
    }

    /** Names this peer's orderer, or else the peer that pulls for its zone, or else the last peer that has sent it a block. */
    private Optional<String> source() {
        return deliver.source()
                .filter(orderer -> deliver.reach().isWorking())
                .map(orderer -> "the orderer " + Printable.of(orderer.address()))
                .or(() -> Stream.of(supplier, lastSender)
                        .filter(Objects::nonNull)
                        .flatMap(other -> channel.peer(other).stream())
                        .map(other -> "the peer " + Printable.of(other.member().preferredEndpoint()))
                        .findFirst());
    }

    /** Whether the stream should be opened anew behind its next block, which comes another way. */
    boolean skips(long number, long height) {
        boolean mayRaceGoLeader =
                decision.role() == SupplyRole.STANDING_IN && !channel.zones().areInForce();
        return state.isElsewhere(number) && !(mayRaceGoLeader && height - number < NEAR);
    }

    void share(VerifiedBlock block) {
        hasApplicationBlocks = false;
        if (decision.shares()) {
            channel.gossip(block);
        }
    }

    void verified(BlockSource source, VerifiedBlock block, boolean hasLeft) {
        deliver.check().awaited().received(block.number());
        if (source == BlockSource.PROGRAM && !hasLeft) {
            hasApplicationBlocks = true;
            channel.gossip(block);
        } else if (source == BlockSource.STATE_TRANSFER && !hasLeft) {
            shareFetched(block);
        }
    }

    /** Passes on a block that this peer has fetched for its zone, as the entrance or in its place. */
    private void shareFetched(VerifiedBlock block) {
        if ((entrance.isThisPeer() || state.isFasterThanZone())
                && peer.settings().get(DeliveryKeys.BLOCK_GOSSIP_ENABLED)) {
            channel.gossip(block);
        }
    }

    /** Peers that get no pushes ask for blocks by their height, and must not wait for the next state info. */
    void blockCommitted() {
        if (announcesInsteadOfPushing() || entrance.isThisPeer()) {
            heights.setAtLatest(HEIGHT_DELAY, () -> {
                entrance.tellOtherZones();
                if (announcesInsteadOfPushing()) {
                    others.sendHeightToLagging();
                }
            });
        }
    }

    private boolean announcesInsteadOfPushing() {
        return !peer.settings().get(DeliveryKeys.BLOCK_GOSSIP_ENABLED)
                && (decision.role().supplies() || entrance.isThisPeer());
    }

    /** The decision that is in force. It is at most a second old. */
    SupplyDecision decision() {
        return decision;
    }

    /** The decision that the present facts would lead to. */
    SupplyDecision present() {
        return decision.next(sensor.read(decision.role(), leads, hasSubmitted));
    }

    /** Decides anew, and carries that out. */
    void review() {
        if (!running) {
            return;
        }
        SupplyDecision before = decision;
        decision = present();
        supplier = others.supplier();
        logChange(before.duty(), decision.duty());
        deliver.setUrgent(decision.isUrgent());
        if (!decision.duty().pulls()) {
            deliver.stop();
        } else if (!deliver.isRunning()) {
            deliver.start();
        }
        deliver.reviewWitnesses();
        announce(before.role());
        entrance.tellOtherZones();
        entrance.reportHeight(ledger.height());
        entrance.askIfBehind(ledger.height());
        goPeers.look();
        if (channel.includesGoPeers() && (decision.shares() || hasApplicationBlocks)) {
            goPeers.sendLastBlocks();
        }
        review.set(decision.isChanging() ? WHILE_CHANGING : PERIOD, this::review);
    }

    private void logChange(Duty before, Duty now) {
        if (before.standsIn() && !now.standsIn() && !leads) {
            log.info("No longer standing in for the leader, because {}: channel={}", now.reason(), channel.id());
        } else if (now != before) {
            // Every follower passes through this state for a moment, at its start and when a leader fails.
            boolean isBrief = now == Duty.AWAITING_TURN;
            (isBrief ? log.atDebug() : log.atInfo()).log("{}: channel={}", now.describe(), channel.id());
        }
    }

    private void announce(SupplyRole before) {
        long now = scheduler.nanoTime();
        supplyingSince = before.supplies() ? supplyingSince : now;
        channel.roles().announce(decision.role(), decision.contact());
        if (decision.role().supplies() && now - supplyingSince < SupplyDecision.LASTING.toNanos()) {
            // A new supplier may have pulled blocks before it knew the peers that wait for them.
            others.sendHeightToLagging();
        }
    }

    public SupplyReport report() {
        SupplyDecision now = present();
        return new SupplyReport(
                now.state(),
                decision.duty(),
                source(),
                deliver.check().lastingDoubt().filter(doubt -> now.reportsDoubt()),
                deliver.reach().failures(),
                // Without the extensions, this peer cannot tell Go peers from others.
                others.areExchanged() ? goPeers.stragglers() : List.of(),
                !channel.includesGoPeers() && !channel.goPeers().isEmpty());
    }

    /** The role of this peer, or the one that another peer of its organisation announces. */
    public SupplyRole roleOf(PkiId other) {
        return other.equals(self) ? decision.role() : channel.roles().of(other);
    }

    public OrdererContact contactOf(PkiId other) {
        return other.equals(self) ? decision.contact() : channel.roles().contactOf(other);
    }

    /** The address of the ordering node that this peer reads from; empty while it does not. */
    public Optional<String> orderer() {
        return deliver.source().map(OrdererEndpoint::address);
    }
}
