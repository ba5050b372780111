package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.channel.spread.BlockSpread;
import dev.grapevine.channel.store.BlockStore;
import dev.grapevine.channel.store.HeldBytes;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.BlockEntrance;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.gossip.pull.PullEngine;
import dev.grapevine.gossip.pull.PullFrames;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Gossip in one joined channel: blocks pushed and pulled, state info published and exchanged, who is in it, leadership
 * messages, and the gate to the handlers of state transfer. On the loop only.
 *
 * <p>Who listens registers before the first message arrives. After {@link #leave()} it only tells the others of that, until the channel is
 * joined again.
 */
public final class GossipChannel {
    /** After that most of the others are known, so that log and metrics need not wait for the first round. */
    private static final Duration FIRST_LOOK = Duration.ofSeconds(1);

    private static final Duration RECOUNT_DELAY = Duration.ofMillis(10);

    private final GossipNode node;
    private final NodePorts ports;
    private final ChannelId id;
    private final ChannelView view;
    private final StateInfoCache stateInfo;
    private final StateInfoIntake stateInfoIntake;
    private final EarlyStateInfo earlyStateInfo;
    private final StateInfoPublisher own;
    private final BlockStore blocks;
    private final BlockIntake blockIntake;
    private final PullEngine blockPull;
    private final MissedBlocks missed;
    private final LeadershipInbox leadership;
    private final SupplyRoles roles;
    private final StateInfoExchange exchange;
    private final ChannelGate gate;
    private final BlockSpread spread;
    private final ChannelInbox inbox;
    private final PeriodicTasks periodic;
    private final MembershipTracker tracker;
    private final Alarm recount;
    private Consumer<ReceivedMessage> stateHandler = received -> {};
    private Consumer<ReceivedMessage> privateDataHandler;

    /**
     * @param memory for the blocks that all channels hold
     * @param incarnation of our state info
     */
    GossipChannel(
            GossipNode node,
            BlockEntrance entrance,
            GossipConfig config,
            HeldBytes memory,
            ChannelId id,
            JoinMessage join,
            long incarnation) {
        this.node = node;
        this.ports = node.ports();
        this.id = id;
        periodic = new PeriodicTasks(ports.scheduler());
        tracker = new MembershipTracker(id, ports.meters());
        recount = new Alarm(ports.scheduler());
        // Our own state info has a share of its own, so that it does not give way for our organisation's.
        stateInfo = new StateInfoCache(peer -> peer.equals(ports.self().pkiId()) ? peer : ports.organisationOf(peer));
        view = new ChannelView(ports, join, stateInfo);
        StateInfoSpread stateInfoSpread = new StateInfoSpread(node, ports, view, stateInfo);
        own = new StateInfoPublisher(ports, id, incarnation, stateInfoSpread);
        stateInfoIntake = new StateInfoIntake(ports, id, view, stateInfo, own, node.verifications());
        exchange = new StateInfoExchange(ports, config, id, view, stateInfo, stateInfoIntake, stateInfoSpread);
        earlyStateInfo = new EarlyStateInfo(
                ports.scheduler(),
                config.get(ChannelKeys.REQUEST_STATE_INFO_INTERVAL),
                view::lacksStateInfo,
                () -> view.isNew() || ports.membership().extended().isEmpty(),
                () -> {
                    own.tick();
                    exchange.request();
                });
        boolean spreading = view.isSpreading();
        blocks = new BlockStore(
                config.blocksBehind(spreading),
                config.blocksHeld(spreading),
                memory,
                ports.scheduler(),
                config.blockLife());
        roles = new SupplyRoles(ports, id, view, stateInfo, own);
        spread = new BlockSpread(
                ports.scheduler(),
                config.get(GossipKeys.PROPAGATE_PEER_NUM),
                new ChannelAudience(ports, id, view, own, roles, stateInfoIntake, blocks, entrance),
                ports::drop);
        blockIntake = new BlockIntake(node, entrance, id, view, blocks, spread);
        missed = new MissedBlocks(ports, view, blocks, config.get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE));
        blockPull = new PullEngine(
                ports.scheduler(),
                ports.comm(),
                config.values(),
                PullFrames.ofBlocks(id),
                new BlockPull(
                        view, own, blocks, config.get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE) + 1, blockIntake, missed),
                ports.rejections(),
                ports::drop);
        leadership = new LeadershipInbox(node, config);
        gate = new ChannelGate(node, id);
        privateDataHandler =
                new PrivateDataRefusal(ports, push -> push.acknowledge("private data not supported"))::answer;
        inbox = new ChannelInbox(
                ports,
                view,
                own,
                exchange,
                blockIntake,
                blockPull,
                leadership,
                roles,
                gate,
                spread,
                received -> stateHandler.accept(received),
                received -> privateDataHandler.accept(received));
        start(config);
    }

    private void start(GossipConfig config) {
        stateInfo.onChange(this::recountSoon);
        periodic.every(config.get(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL), () -> {
            own.tick();
            own.repeatStanding();
        });
        periodic.every(config.get(ChannelKeys.REQUEST_STATE_INFO_INTERVAL), () -> {
            if (!own.hasLeft()) {
                exchange.request();
            }
        });
        periodic.every(config.stateInfoSweepInterval(), stateInfoIntake::forgetStrangers);
        Runnable look = () -> {
            view.sweepRestarted();
            if (own.hasLeft()) {
                tracker.count(0);
            } else {
                tracker.look(view.takingPart());
            }
        };
        periodic.once(FIRST_LOOK, look);
        periodic.every(config.get(ChannelKeys.MEMBERSHIP_TRACKER_INTERVAL), look);
        blockPull.start();
        earlyStateInfo.look();
    }

    /** A member has appeared, so missing state info is asked for soon. */
    void memberAppeared() {
        earlyStateInfo.look();
        recountSoon();
    }

    /** Updates the gauge of members. A count visits every member, so a larger network collects its changes for longer. */
    void recountSoon() {
        if (!recount.isSet()) {
            recount.set(
                    RECOUNT_DELAY.multipliedBy(stateInfo.size()),
                    () -> tracker.count(own.hasLeft() ? 0 : view.takingPart().size()));
        }
    }

    /** Asks the peers that seem to lag for their heights, which otherwise reach only a few neighbours. Returns whether any was asked. */
    public boolean refreshHeights() {
        return exchange.refreshHeights(own.height());
    }

    /** Exchanges heights with a returning member ahead of time, so that neither side mistakes itself for level. */
    void memberReturned(PkiId member) {
        if (stateInfo.contains(member)) {
            stateInfoIntake.revived(member);
            own.tick();
        }
    }

    public ChannelId id() {
        return id;
    }

    /** Sets who is told of every verified block that comes from another peer, and of its sender, just before the block is handed over. */
    public void onBlock(BiConsumer<VerifiedBlock, PkiId> receiver) {
        blockIntake.deliverTo(receiver);
    }

    /** Told of every new leadership message of our own organisation's other peers, signature checked. */
    public void onLeadership(Consumer<SignedGossipMessage> receiver) {
        leadership.deliverTo(receiver);
    }

    /** Told of state requests, state responses and extensions about state whose senders may read the channel. */
    public void onStateMessage(Consumer<ReceivedMessage> handler) {
        stateHandler = handler;
    }

    /** Told of everything about private data whose senders may read the channel. Before that, private data is refused. */
    public void onPrivateData(Consumer<ReceivedMessage> handler) {
        privateDataHandler = handler;
    }

    /**
     * Announces that this member only replicates blocks. Call it in the task that joins the channel, so that no state info lacks the mark.
     *
     * @param pushes takes the private data that peers push because they do not know the mark
     */
    public void replicateBlocksOnly(Consumer<ReceivedMessage> pushes) {
        own.markBlocksOnly();
        privateDataHandler = new PrivateDataRefusal(ports, pushes)::answer;
    }

    /** Told of a living peer of the channel whenever newer state info of it has come in or it is far ahead: its height may be news. */
    public void onStateInfo(Consumer<ChannelPeer> listener) {
        stateInfoIntake.tell(listener);
    }

    /** Spreads a block that an ordering service gave us; it is not delivered back. */
    public void gossip(VerifiedBlock block) {
        blockIntake.gossip(block);
    }

    /**
     * Sends Go peers no leadership message, and only the blocks that are gossiped to them anyway. Without the extensions, this peer cannot tell them
     * from others, and nothing changes. Call it in the task that joins the channel.
     */
    public void onlyForwardToGoPeers() {
        if (view.isSpreading()) {
            view.goAudience().forwardOnly();
        }
    }

    /** Whether Go peers get this peer's blocks and leadership messages. */
    public boolean includesGoPeers() {
        return view.goAudience().isPushedTo();
    }

    /** Those of {@link #ownOrganisation()} with which this peer shares no extensions. */
    public List<NetworkMember> goPeers() {
        return own.hasLeft() ? List.of() : view.ownOrganisation().plain();
    }

    /** Whether a block is in memory for the peers that pull. */
    public boolean holds(long number) {
        return blocks.get(number).isPresent();
    }

    /** Pushes a block from the ledger to one peer. */
    public void pushStored(long number, ByteString block, PkiId peer) {
        send(BlockMessage.of(id, number, block), peer);
    }

    /** The link to a peer has broken, so the blocks that it was to pass on take another way. */
    public void linkBroke(PkiId peer) {
        spread.linkBroke(peer);
    }

    /** Whether a peer has announced a block that is still awaited, so that it is pushing that block or will be asked for it. */
    public boolean awaitsBlockOf(PkiId peer, long number) {
        return spread.awaits(peer, number);
    }

    /** The newest block that we have handed to each peer of our organisation, as far as that is remembered. */
    public Map<PkiId, Long> handedOn() {
        return spread.handedOn();
    }

    /** Gives our unsigned leadership message the incarnation of our state info, which outdates any other process with our identity. */
    public GossipMessage inOwnIncarnation(GossipMessage leadershipMessage) {
        GossipMessage.Builder message = leadershipMessage.toBuilder();
        message.getLeadershipMsgBuilder().getTimestampBuilder().setIncNum(own.incarnation());
        return message.build();
    }

    /** Sends a leadership message of ours to every eligible peer of our zone. */
    public void gossipLeadership(SignedGossipMessage message) {
        node.push(message, null);
    }

    public SupplyRoles roles() {
        return roles;
    }

    /** Whether a live member has sent no state info yet. It never will if it has not joined this channel. */
    public boolean lacksStateInfo() {
        return view.lacksStateInfo();
    }

    /** Sends a message to one member; the message is dropped if discovery knows no address. */
    public void send(SignedGossipMessage message, PkiId peer) {
        ports.membership()
                .lookup(peer)
                .ifPresentOrElse(
                        member -> ports.comm().send(message, member.remotePeer()),
                        () -> ports.drop("receiver-unknown"));
    }

    /** Living eligible peers that have not left, of all organisations, by PKI-ID; none once we have left ourselves. */
    public List<ChannelPeer> peers() {
        return own.hasLeft() ? List.of() : view.peers();
    }

    /** Returns the {@link #peers()} that also validate transactions, store private data and serve clients. */
    public List<ChannelPeer> wholePeers() {
        return peers().stream().filter(peer -> !isBlocksOnly(peer.pkiId())).toList();
    }

    /** Whether a member's last state info says that it only replicates blocks. */
    public boolean isBlocksOnly(PkiId member) {
        return stateInfo
                .of(member)
                .filter(info -> BlocksOnlyMark.isIn(info.getProperties()))
                .isPresent();
    }

    /** Those of {@link #peers()} that say to have more than so many blocks; costs little while all are level. */
    public List<ChannelPeer> peersAbove(long height) {
        return own.hasLeft() ? List.of() : view.peersAbove(height);
    }

    /** Those of {@link #peers()} that are of our own organisation, as discovery describes them. */
    public List<NetworkMember> ownOrganisation() {
        return own.hasLeft() ? List.of() : view.ownOrganisation().all();
    }

    /** Returns {@link #ownOrganisation()} by zones. Without labels, all of it is in this peer's zone. */
    public Zones zones() {
        return own.hasLeft() ? Zones.NONE : view.zones();
    }

    /** Asks a Grapevine peer for its state info. */
    public void askHeightOf(PkiId peer) {
        exchange.askHeightOf(peer);
    }

    /** Sends a peer our current state info. */
    public void sendHeightTo(PkiId peer) {
        own.current().ifPresent(info -> send(info, peer));
    }

    public Optional<ChannelPeer> peer(PkiId pkiId) {
        return own.hasLeft() || pkiId.equals(ports.self().pkiId()) ? Optional.empty() : view.peer(pkiId);
    }

    /**
     * Our current state info, published or not, for service discovery (Fabric's SelfChannelInfo). The message stays the same until its content
     * changes. With a remote key it lags behind {@link #ownProperties} until that key has signed, and is empty before the first signature.
     */
    public Optional<SignedGossipMessage> ownStateInfo() {
        return own.current();
    }

    /** Our current height and chaincodes. */
    public Properties ownProperties() {
        return own.properties();
    }

    /** The state-info message held of a peer, or our own; empty before the first. */
    public Optional<SignedGossipMessage> stateInfoOf(PkiId peer) {
        return stateInfo.message(peer);
    }

    /** Returns the last properties of a live or dead peer; empty if it has left the channel or has restarted without it. */
    public Optional<Properties> propertiesOf(PkiId peer) {
        return view.propertiesOf(peer);
    }

    /** Says which is the first block that we have, so that nobody asks for earlier ones; goes out with the next publication. */
    public void beginsWith(long first) {
        own.first(first);
    }

    /** Says how many blocks we have; goes out with the next publication. */
    public void updateLedgerHeight(long height) {
        own.height(height);
        own.zones(view.goAudience().supportForZones(height), view.zones().areInForce());
        spread.committed(height);
        missed.committed(height, blockPull::hurry);
    }

    /** Says which committed chaincodes are installed here; goes out at once. */
    public void updateChaincodes(List<Chaincode> chaincodes) {
        own.chaincodes(chaincodes);
    }

    /** Takes a newer list of organisations and judges all state info again; an outdated or empty one is ignored. */
    public void configure(JoinMessage join) {
        if (view.configure(join)) {
            stateInfoIntake.judgeAgain();
        } else {
            ports.drop("outdated-join-message");
        }
    }

    /**
     * To be told after MSPs and policies of a configuration block are in force: who
     * may do what is judged anew.
     */
    public void configurationApplied() {
        gate.configurationApplied();
        view.configurationApplied();
        stateInfoIntake.judgeAgain();
    }

    /** Announces the leave with the next publication and in answers to pulls, and stops all other gossip in the channel. */
    public void leave() {
        own.leave();
        blockIntake.stop();
        blockPull.stop();
        missed.stop();
        spread.stop();
    }

    /** Makes the Go peers drop this peer from the channel, while it keeps working. Returns false if no Go peer knows it there. */
    boolean announceStop() {
        List<NetworkMember> goPeers = goPeersToTell();
        if (!goPeers.isEmpty()) {
            own.announceStop(goPeers);
        }
        return !goPeers.isEmpty();
    }

    /** While this is set, Go peers treat this peer as if it were still stopped. */
    public void markStarting(boolean isStarting) {
        own.starting(isStarting, goPeersToTell());
    }

    private List<NetworkMember> goPeersToTell() {
        return peers().stream()
                .map(ChannelPeer::member)
                .filter(member -> !member.isExtended())
                .filter(member ->
                        ports.membership().self().hasExternalEndpoint() || ports.isOwnOrganisation(member.pkiId()))
                .toList();
    }

    public boolean hasLeft() {
        return own.hasLeft();
    }

    void stop() {
        periodic.stop();
        recount.cancel();
        own.stop();
        earlyStateInfo.stop();
        blockIntake.stop();
        blockPull.stop();
        missed.stop();
        spread.stop();
        blocks.stop();
        leadership.stop();
    }

    ChannelView view() {
        return view;
    }

    /** Where what names this channel goes. */
    ChannelInbox inbox() {
        return inbox;
    }
}
