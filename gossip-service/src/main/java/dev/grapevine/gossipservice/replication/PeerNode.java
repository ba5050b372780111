package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.channel.ChannelRouter;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.GossipConfig;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.deliver.DeliverContext;
import dev.grapevine.state.deliver.FailedDials;
import dev.grapevine.state.deliver.OrdererDistances;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A member that replicates channels. On the loop only, constructor included. */
public final class PeerNode extends Member {
    private final ChannelRouter channelRouter;
    private final PeerPorts ports;
    private final SettingValues settings;
    private final BlockVerification blocks;
    private final ChannelTlsRoots tlsRoots;
    private final FailedDials dials;
    private final OrdererDistances distances;
    private final SharedBytes waiting;
    private final Map<ChannelId, JoinedChannel> channels = new TreeMap<>();
    private final Rejoin rejoin;
    private final Departures departures;
    private boolean running;
    private boolean handingOver;

    /**
     * Builds a peer that does nothing before {@link #start}.
     *
     * @throws IllegalArgumentException if its own identity is not valid or has expired
     */
    public PeerNode(PeerPorts ports, SettingValues settings) {
        super(ports.member(), MemberSettings.of(settings));
        this.ports = ports;
        this.dials = new FailedDials(ports.member().scheduler());
        this.distances = new OrdererDistances(ports.member().scheduler(), ports.orderers());
        this.settings = settings;
        this.rejoin = new Rejoin(this, ports.member().scheduler());
        this.waiting = new SharedBytes(ports.member().memory());
        this.tlsRoots = new ChannelTlsRoots(ports.channelTlsRoots());
        this.blocks = new BlockVerification(
                ports.member().scheduler(),
                ports.member().workers(),
                ports.trust().crypto()::verifyBlock);
        channelRouter = new ChannelRouter(
                gossip(), new GossipConfig(settings), ports.member().memory());
        gossip().handOn(channelRouter);
        departures = new Departures(this, ports.member().scheduler());
        membership().addListener(departures);
        discovery().onDeparture(departures::departed);
        membership().addListener(new MembershipListener() {
            @Override
            public void joined(NetworkMember member) {
                channelRouter.memberAppeared();
                channelRouter.memberReturned(member.pkiId());
            }

            @Override
            public void left(NetworkMember member) {
                channelRouter.memberDisappeared();
                channels().forEach(channel -> channel.lost(member.pkiId()));
            }

            @Override
            public void restarted(NetworkMember member) {
                channelRouter.memberReturned(member.pkiId());
                channels().forEach(channel -> channel.lost(member.pkiId()));
            }

            @Override
            public void linkBroke(NetworkMember member) {
                channels().forEach(channel -> channel.gossip().linkBroke(member.pkiId()));
            }
        });
    }

    PeerPorts ports() {
        return ports;
    }

    SettingValues settings() {
        return settings;
    }

    BlockVerification blocks() {
        return blocks;
    }

    /** The blocks of all channels that wait for their turn. */
    SharedBytes waiting() {
        return waiting;
    }

    ChannelTlsRoots tlsRoots() {
        return tlsRoots;
    }

    ChannelRouter channelRouter() {
        return channelRouter;
    }

    /** The ports for streams of ordering services. */
    public DeliverContext deliverContext() {
        return new DeliverContext(
                ports.member().scheduler(),
                ports.member().workers(),
                ports.trust().crypto()::verifyHeader,
                ports.member().self(),
                ports.deliverTlsHash(),
                ports.orderers(),
                waiting,
                ports.member().meters(),
                gossip().ports().rejections(),
                dials,
                distances);
    }

    /** Begins with the channels that were joined before. */
    @Override
    public void start() {
        running = true;
        channels().forEach(channel -> ports.member().scheduler().attempt(() -> begin(channel)));
        super.start();
        rejoin.start();
    }

    /** The progress of this peer's return to its channels after the start. */
    public Rejoin rejoin() {
        return rejoin;
    }

    public Departures departures() {
        return departures;
    }

    public Optional<ValidIdentity> identityOf(PkiId peer) {
        return identities().get(peer, ports.member().scheduler().wallTime());
    }

    public MspId organisation() {
        return ports.member().self().mspId();
    }

    /** Asks other peers to stand in, because this peer will stop. It keeps pulling meanwhile. */
    public void handOver() {
        handingOver = true;
        channels().forEach(channel -> channel.supply().review());
    }

    boolean isHandingOver() {
        return handingOver;
    }

    /** Stops announcing chaincodes, so that gateways and service discovery choose other endorsers, also on Go peers. */
    public void withdrawChaincodes() {
        channels().forEach(JoinedChannel::withdrawChaincodes);
    }

    /** Tells the Go peers to push no more private data, and returns whether there are any. */
    public boolean announceStop() {
        return channelRouter.announceStop();
    }

    private void begin(JoinedChannel channel) {
        channel.start();
        shareData(channel.id(), channel::hasPeer, true);
    }

    /** Ends everything; the ledgers stay open for whoever opened them. */
    @Override
    public void stop() {
        rejoin.stop();
        channels.values().forEach(JoinedChannel::stop);
        channelRouter.stop();
        super.stop();
    }

    /**
     * Begins to replicate a channel, with the start of this peer if that is still to come.
     *
     * @param opened the configuration that {@link ChannelTrust#open} has put in force
     * @param ledger holds at least the genesis block
     * @throws IllegalStateException if the channel is joined already
     */
    public JoinedChannel join(ChannelSettings opened, Ledger ledger, ChannelExtension.Factory extension) {
        if (channel(opened.channel()).isPresent()) {
            throw new IllegalStateException("channel " + opened.channel() + " is joined already");
        }
        JoinedChannel channel = new JoinedChannel(this, opened, ledger, extension);
        channels.put(opened.channel(), channel);
        if (running) {
            begin(channel);
        }
        return channel;
    }

    /** Leaves a channel; nothing happens if it is not joined. */
    public void leave(ChannelId id) {
        JoinedChannel channel = channels.get(id);
        if (channel != null && !channel.hasLeft()) {
            channel.leave();
            shareData(id, channel::hasPeer, false);
            discovery().dialling().connector().removeAnchors(id);
            tlsRoots.remove(id);
        }
    }

    public Optional<JoinedChannel> channel(ChannelId id) {
        return Optional.ofNullable(channels.get(id)).filter(channel -> !channel.hasLeft());
    }

    /** The joined channels, by name. */
    public List<JoinedChannel> channels() {
        return channels.values().stream().filter(channel -> !channel.hasLeft()).toList();
    }

    /** Whether a member says in any joined channel that it only replicates blocks. */
    public boolean isBlocksOnly(PkiId member) {
        return channels.values().stream()
                .anyMatch(channel -> !channel.hasLeft() && channel.gossip().isBlocksOnly(member));
    }

    /**
     * Whether a peer, alive or not, still belongs to a channel: it has not left, and has not been purged, revoked or removed.
     * A peer that discovery has forgotten needs no state info, because it may be back with a renewed certificate.
     */
    public boolean belongsTo(JoinedChannel channel, PkiId peer) {
        boolean isAdmitted = identities()
                .organisationOf(peer)
                .filter(channel.settings().organisations()::containsKey)
                .isPresent();
        boolean takesPart = gossipChannel(channel.id())
                .flatMap(gossip -> gossip.propertiesOf(peer))
                .isPresent();
        return isAdmitted
                && !membership().hasParted(peer)
                && (takesPart || membership().lookup(peer).isEmpty());
    }

    /** Gossip in a channel, also in one that was left. */
    public Optional<GossipChannel> gossipChannel(ChannelId id) {
        return channelRouter.channel(id);
    }
}
