package dev.grapevine.gossipservice;

import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossipservice.privdata.AnchorContacts;
import dev.grapevine.gossipservice.privdata.PushForwarder;
import dev.grapevine.gossipservice.replication.ChannelContext;
import dev.grapevine.gossipservice.replication.ChannelExtension;
import dev.grapevine.gossipservice.replication.CollectionPeers;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Keeps a member that stores no private data from harming the private writes of other peers. On the loop only. */
final class BlocksOnlyChannel implements ChannelExtension, AnchorContacts.Network {
    private static final Logger log = LoggerFactory.getLogger(BlocksOnlyChannel.class);
    private static final Duration FINDING_LIFE = Duration.ofMinutes(10);

    private final ChannelContext channel;
    private final NodePorts ports;
    private final ChannelId id;
    private final CodeStreams codes;
    private final Optional<BlockRefetch> refetch;
    private Optional<String> lastFailure = Optional.empty();
    private long failedAt;

    BlocksOnlyChannel(ChannelContext channel, CodeStreams codes, Optional<BlockRefetch> refetch) {
        this.codes = codes;
        this.refetch = refetch;
        this.channel = channel;
        this.ports = channel.ports();
        this.id = channel.gossip().id();
        PushForwarder forwarder = new PushForwarder(
                id,
                new PushForwarder.Ports(
                        ports.scheduler(), ports.workers(), ports.crypto(), channel.waiting(), this::failed),
                channel.settings(),
                new CollectionPeers(channel.gossip(), ports),
                new AnchorContacts(ports.scheduler(), this));
        channel.gossip().replicateBlocksOnly(forwarder::take);
    }

    @Override
    public void stop() {
        codes.close();
        refetch.ifPresent(BlockRefetch::stop);
    }

    @Override
    public void start() {
        refetch.ifPresent(BlockRefetch::look);
        Map<MspId, List<AnchorPeer>> others =
                new TreeMap<>(channel.configuration().get().organisations());
        others.remove(ports.self().mspId());
        if (others.isEmpty() || ports.membership().self().hasExternalEndpoint()) {
            return;
        }
        others.values().removeIf(anchors -> !anchors.isEmpty());
        log.atLevel(others.isEmpty() ? Level.INFO : Level.WARN)
                .log(
                        "Private data is forwarded only to this organisation's peers and to anchor peers. If a collection requires more,"
                                + " set peer.gossip.externalEndpoint, or writes through Go endorsers can fail: channel={} organisationsWithoutAnchors={}",
                        id,
                        others.keySet());
    }

    @Override
    public boolean handleState(PkiId sender, GossipMessage message) {
        return refetch.isPresent() && refetch.get().handle(sender, message);
    }

    private void failed(String reason) {
        ports.drop("private-data-unforwarded");
        lastFailure = Optional.of(reason);
        failedAt = ports.scheduler().nanoTime();
    }

    @Override
    public List<HealthFinding> findings() {
        return lastFailure
                .filter(reason -> ports.scheduler().nanoTime() - failedAt < FINDING_LIFE.toNanos())
                .map(reason -> Problem.PRIVATE_DATA_UNFORWARDED.in(id, "could not forward private data of " + reason))
                .stream()
                .toList();
    }

    @Override
    public List<AnchorPeer> unseenAnchors() {
        Set<MspId> seen = new HashSet<>(Set.of(ports.self().mspId()));
        channel.gossip().wholePeers().forEach(peer -> seen.add(peer.organisation()));
        return channel.configuration().get().anchors().stream()
                .filter(anchor -> anchor.isUsable() && !seen.contains(anchor.organisation()))
                .toList();
    }

    @Override
    public void handshake(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done) {
        ports.comm().handshake(peer, done);
    }

    @Override
    public boolean isConnected(PkiId peer) {
        return ports.comm().connection(peer).isPresent();
    }
}
