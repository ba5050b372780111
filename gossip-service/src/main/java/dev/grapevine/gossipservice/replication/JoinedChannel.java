package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.large.HeapNeed;
import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.OrdererContact;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.election.Election;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.Lag;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.StateContext;
import dev.grapevine.state.StateTransfer;
import dev.grapevine.state.deliver.DeliverClient;
import dev.grapevine.state.deliver.DeliverConfig;
import dev.grapevine.state.deliver.OrderingNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires the parts of one joined channel together: the way of its blocks, gossip, state transfer, leadership and the ordering service. On the
 * loop only.
 */
public final class JoinedChannel {
    private static final Logger log = LoggerFactory.getLogger(JoinedChannel.class);

    private final Scheduler scheduler;
    private final ChannelId id;
    private final Ledger ledger;
    private final GossipChannel gossip;
    private final ConfigurationApplier configuration;
    private final BlockPipeline blocks;
    private final StateTransfer state;
    private final ChannelExtension extension;
    private final DeliverClient deliver;
    private final DeliverControl control;
    private final Election election;
    private final LeaderWatch leaderWatch;
    private final AnnouncementDelay announcements;
    private final Listeners<Boolean> leadership = new Listeners<>();
    private final Listeners<VerifiedBlock> arrivals = new Listeners<>();
    private final Listeners<VerifiedBlock> commits = new Listeners<>();
    private final Listeners<ChannelSettings> configurations = new Listeners<>();
    private final Listeners<Lag> lags = new Listeners<>();
    private boolean withdrawn;
    private boolean left;

    JoinedChannel(PeerNode peer, ChannelSettings opened, Ledger ledger, ChannelExtension.Factory extensions) {
        MemberPorts ports = peer.ports().member();
        this.scheduler = ports.scheduler();
        this.id = opened.channel();
        this.ledger = ledger;
        long incarnation = ports.incarnations().next(scheduler.wallNanos());
        this.configuration = new ConfigurationApplier(peer, opened);
        StateContext context = new StateContext(
                id,
                scheduler,
                peer.blocks(),
                peer.waiting(),
                ports.meters(),
                peer.gossip().ports().rejections());
        this.blocks = new BlockPipeline(context, peer.settings(), ledger, configuration);
        this.gossip = peer.channelRouter().join(id, opened.joinMessage(), incarnation, blocks);
        ZoneEntrance entrance = new ZoneEntrance(gossip, peer.membership(), scheduler);
        ChannelNeighbours neighbours =
                new ChannelNeighbours(gossip, peer.comm(), ports.self().mspId(), entrance);
        this.extension = extensions.create(new ChannelContext(
                peer.gossip().ports(),
                peer.settings(),
                peer.waiting(),
                gossip,
                blocks,
                ledger,
                configuration::settings));
        this.state = new StateTransfer(
                blocks, neighbours, extension.attachments(), !peer.settings().get(ElectionKeys.ORG_LEADER));
        this.deliver = new DeliverClient(
                id,
                new DeliverConfig(peer.settings()),
                peer.deliverContext(),
                this::orderingNodes,
                new OrderedBlocks(blocks, state, ledger, this::supply),
                () -> ordererUnreachable(new ElectionConfig(peer.settings())));
        this.control = new DeliverControl(peer, gossip, blocks, state, deliver, ledger, entrance);
        this.election = Election.of(
                new ElectionConfig(peer.settings()),
                id,
                ports.self().pkiId(),
                incarnation,
                new Candidacy(peer, gossip, control),
                this::leadershipChanged,
                ports.scheduler(),
                ports.meters());
        this.leaderWatch = new LeaderWatch(
                peer.discovery(),
                ports.scheduler(),
                election::leader,
                () -> gossip.zones().own().all());
        this.announcements = new AnnouncementDelay(
                scheduler, peer.settings().get(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL), ledger.height());
        connect(peer);
    }

    private OrderingNodes orderingNodes() {
        ChannelSettings settings = configuration.settings();
        return new OrderingNodes(settings.orderers(), settings.lyingOrderers(), settings.maintenance());
    }

    private void connect(PeerNode peer) {
        gossip.onBlock(this::arrived);

        gossip.onStateMessage(this::onStateMessage);
        gossip.onStateInfo(neighbour -> {
            announcements.reached(neighbour.ledgerHeight());
            state.heightAnnounced(neighbour.ledgerHeight());
            control.peerChanged(neighbour.pkiId());
        });
        if (!new DeliverConfig(peer.settings()).pushesToGoPeers()) {
            gossip.onlyForwardToGoPeers();
        }
        gossip.onLeadership(message -> election.receive(message.message().getLeadershipMsg()));

        deliver.reach().onChange(control::review);
        blocks.nameSenders(
                sender -> peer.membership()
                        .lookup(sender)
                        .map(NetworkMember::preferredEndpoint)
                        .orElseGet(sender::toString),
                () -> control.orderer().orElse(""));
        blocks.onVerified((source, block) -> control.verified(source, block, left));
        blocks.onCommit(block -> gossip.updateLedgerHeight(ledger.height()));
        blocks.onCommit(block -> deliver.check().exists(block.number()));
        blocks.onCommit(block -> announcements.reached(block.number() + 1));
        blocks.onCommit(commits::tell);
        blocks.onCommit(block -> control.blockCommitted());
        blocks.watchStream(deliver::isArriving);
        blocks.onLost(deliver::rewind);
        blocks.onHalt(this::halted);
        state.alsoProvenBy(deliver.check()::knownEnd);
        state.onStranded(deliver::rewind);
        state.onLagChange(() -> {
            control.review();
            lags.tell(state.lag());
        });
        configuration.onApplied(settings -> warnOfSmallHeap());
        configuration.onApplied(settings -> gossip.configure(settings.joinMessage()));
        configuration.onApplied(
                settings -> peer.discovery().dialling().connector().connectToAnchors(id, settings.anchors()));
        configuration.onApplied(settings -> gossip.configurationApplied());
        configuration.onApplied(settings -> blocks.configurationApplied());
        configuration.onApplied(settings -> deliver.configurationApplied());
        configuration.onApplied(configurations::tell);
    }

    private void arrived(VerifiedBlock block, PkiId from) {
        control.blockArrived(from);
        scheduler.attempt(() -> arrivals.tell(block));
    }

    private void onStateMessage(ReceivedMessage received) {
        PkiId sender = received.sender().pkiId();
        if (received.message().message().getStateResponse().getPayloadsCount() > 0) {
            control.blocksFetched(sender);
        }
        if (!extension.handleState(sender, received.message().message())) {
            state.handle(sender, received.message(), received::respond);
        }
    }

    void start() {
        announceFirstBlock();
        gossip.updateLedgerHeight(ledger.height());
        configuration.takeEffect(configuration.settings());
        state.start();
        control.start();
        election.start();
        leaderWatch.start();
        extension.start();
        log.info("Joined channel: channel={} height={}", id, ledger.height());
    }

    void stop() {
        extension.stop();
        leaderWatch.stop();
        election.stop();
        control.stop();
        blocks.stop();
        state.stop();
    }

    void leave() {
        left = true;
        stop();
        gossip.roles().announce(SupplyRole.FOLLOWING, OrdererContact.UNSTATED);
        gossip.leave();
        log.info("Left channel; its ledger stays on disk: channel={} height={}", id, ledger.height());
    }

    /** A peer is no longer alive, or has restarted. */
    void lost(PkiId peer) {
        election.lost(peer);
        control.lost(peer);
    }

    private void leadershipChanged(boolean leads) {
        if (left) {
            return;
        }
        control.leads(leads);
        scheduler.attempt(() -> leadership.tell(leads));
    }

    /** Reports that an orderer has accepted a transaction from this peer's gateway, which submitted it at this ledger height. */
    public void transactionOrdered(long height, Duration roundTrip) {
        control.transactionOrdered(height, settings().batchTimeout(), roundTrip);
    }

    /** Announces no chaincodes from now on. */
    void withdrawChaincodes() {
        updateChaincodes(List.of());
        withdrawn = true;
    }

    /** The stream would only occupy memory, and another peer of the organisation may be able to go on. */
    private void halted() {
        control.review();
        election.yieldLeadership();
    }

    private void warnOfSmallHeap() {
        heapNeed()
                .ifPresent(need -> log.warn(
                        "Heap is too small for the largest blocks, which would halt the channel: channel={} reason={}",
                        id,
                        need));
    }

    /** An elected leader yields only if another peer is served. Otherwise the leadership would circle through the organisation. */
    private void ordererUnreachable(ElectionConfig config) {
        if (config.get(ElectionKeys.ORG_LEADER) || control.decision().isSupplied()) {
            election.yieldLeadership();
        }
    }

    public ChannelId id() {
        return id;
    }

    /** Says which heap the channel's largest blocks need; empty if the present heap is enough. */
    public Optional<String> heapNeed() {
        return HeapNeed.ofChannel(settings().absoluteMaxBytes(), blocks.largestBlock());
    }

    /** The way of the channel's blocks. */
    public BlockPipeline blocks() {
        return blocks;
    }

    public GossipChannel gossip() {
        return gossip;
    }

    public StateTransfer state() {
        return state;
    }

    public DeliverControl supply() {
        return control;
    }

    public ChannelExtension extension() {
        return extension;
    }

    public Ledger ledger() {
        return ledger;
    }

    /** The configuration in force. */
    public ChannelSettings settings() {
        return configuration.settings();
    }

    /** The other living peers of the channel. */
    public List<ChannelPeer> peers() {
        return gossip.peers();
    }

    /** Whether another living peer is in the channel. */
    boolean hasPeer(NetworkMember member) {
        return gossip.peer(member.pkiId()).isPresent();
    }

    /** Whether this peer leads its zone here. */
    public boolean isLeader() {
        return election.isLeader();
    }

    /** The leader of our zone here, as far as we know. */
    public Optional<PkiId> leader() {
        return election.leader();
    }

    /** Returns how many blocks another peer lacks of the highest height, or 0 if its announcement may just be on its way. */
    public long lagOf(ChannelPeer other, long highest) {
        return announcements.lagOf(other.ledgerHeight(), highest);
    }

    /** Told when {@link StateTransfer#lag} may have changed. */
    public Listeners<Lag> lags() {
        return lags;
    }

    public boolean hasLeft() {
        return left;
    }

    /** Tells other peers the ledger's first block, so that they ask elsewhere for pruned blocks. */
    public void announceFirstBlock() {
        gossip.beginsWith(ledger.first());
    }

    /** Says which committed chaincodes are installed here. */
    public void updateChaincodes(List<Chaincode> chaincodes) {
        if (!withdrawn) {
            gossip.updateChaincodes(chaincodes);
        }
    }

    /** Told of every block that gossip has brought and verified, in the order in which they come. */
    public Listeners<VerifiedBlock> arrivals() {
        return arrivals;
    }

    /** Told of every block that has become durable here, in order. */
    public Listeners<VerifiedBlock> commits() {
        return commits;
    }

    /** Told true when this peer begins to lead, false when it ends. */
    public Listeners<Boolean> leadership() {
        return leadership;
    }

    /** Told of every configuration that takes effect. */
    public Listeners<ChannelSettings> configurations() {
        return configurations;
    }
}
