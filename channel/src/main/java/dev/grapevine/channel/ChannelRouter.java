package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.channel.store.HeldBytes;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.BlockEntrance;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.ChannelDispatch;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.gossip.push.PushedMessage;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** Gossip in all channels of one node: hands each message to the channel that its MAC or its channel field names. On the loop only. */
public final class ChannelRouter implements ChannelDispatch {
    /** Hashing the names of so many channels costs no more than a cached result does. */
    private static final int FEW_CHANNELS = 4;

    private final GossipNode node;
    private final NodePorts ports;
    private final GossipConfig config;
    private final HeldBytes memory;
    private final Map<ByteString, GossipChannel> joined = new LinkedHashMap<>();
    /** Each channel has state info, so a search for each message would take quadratic time. An entry is only a hint. */
    private final DigestCache<ChannelId> recentMacs = new DigestCache<>();

    private final UnjoinedStateInfo unjoined;
    private final ChannelDissemination dissemination;

    /** @param memory for blocks that are held in case somebody asks */
    public ChannelRouter(GossipNode node, GossipConfig config, MemoryBudget memory) {
        this.node = node;
        this.ports = node.ports();

        this.config = config;
        this.memory = new HeldBytes(memory);
        this.unjoined = new UnjoinedStateInfo(node, config);
        this.dissemination = new ChannelDissemination(ports, node.dissemination(), this);
    }

    /** Ends all timers. */
    public void stop() {
        joined.values().forEach(GossipChannel::stop);
        unjoined.stop();
    }

    /**
     * Joins a channel, also one that was left; configures it if it is joined already.
     *
     * @param incarnation of our state info there, in nanoseconds since the epoch; beyond that of any earlier run
     * @param blocks verifies and takes the blocks that come in
     */
    public GossipChannel join(ChannelId id, JoinMessage join, long incarnation, BlockEntrance blocks) {
        GossipChannel earlier = joined.get(id.bytes());
        if (earlier != null && !earlier.hasLeft()) {
            earlier.configure(join);
            return earlier;
        }
        if (earlier != null) {
            earlier.stop();
        }
        GossipChannel channel = new GossipChannel(node, blocks, config, memory, id, join, incarnation);
        joined.put(id.bytes(), channel);
        return channel;
    }

    public Optional<GossipChannel> channel(ChannelId id) {
        return byName(id.bytes());
    }

    /** Call this when a member may have missed blocks, because it was dead or has restarted. */
    public void memberReturned(PkiId member) {
        joined.values().forEach(channel -> channel.memberReturned(member));
    }

    /** Call this when discovery has found a new or revived member. */
    public void memberAppeared() {
        joined.values().forEach(GossipChannel::memberAppeared);
    }

    /** Call this when a member has left or failed. */
    public void memberDisappeared() {
        joined.values().forEach(GossipChannel::recountSoon);
    }

    @Override
    public void receive(ReceivedMessage received) {
        GossipMessage message = received.message().message();
        switch (message.getContentCase()) {
            case STATE_INFO ->
                byMac(message.getStateInfo().getPkiId(), message.getStateInfo().getChannelMAC())
                        .ifPresentOrElse(channel -> channel.inbox().handle(received), () -> unjoined.take(received));
            case STATE_INFO_PULL_REQ ->
                handle(
                        received,
                        byMac(
                                received.sender().pkiId(),
                                message.getStateInfoPullReq().getChannelMAC()));
            default -> handle(received, byName(message.getChannel()));
        }
    }

    /** By the channel field of a message. */
    Optional<GossipChannel> byName(ByteString name) {
        return Optional.ofNullable(joined.get(name));
    }

    /** By the MAC that was made for one peer. */
    Optional<GossipChannel> byMac(PkiId peer, ByteString mac) {
        if (joined.size() <= FEW_CHANNELS) {
            return search(peer, mac);
        }
        ChannelId recent = recentMacs.get(mac);
        if (recent != null && recent.mac(peer).equals(mac)) {
            return channel(recent);
        }
        Optional<GossipChannel> found = search(peer, mac);
        found.ifPresent(channel -> recentMacs.put(mac, channel.id(), 0));
        return found;
    }

    private Optional<GossipChannel> search(PkiId peer, ByteString mac) {
        return joined.values().stream()
                .filter(channel -> channel.id().mac(peer).equals(mac))
                .findFirst();
    }

    private Optional<GossipChannel> byMac(ByteString subject, ByteString mac) {
        return subject.isEmpty() ? Optional.empty() : byMac(new PkiId(subject), mac);
    }

    private void handle(ReceivedMessage received, Optional<GossipChannel> channel) {
        channel.ifPresentOrElse(named -> named.inbox().handle(received), () -> ports.drop("unknown-channel"));
    }

    @Override
    public Consumer<PushedMessage> round() {
        return dissemination.round();
    }

    /** Tells the Go peers of all channels that this peer is about to stop, and returns whether there are any. */
    public boolean announceStop() {
        boolean hasTold = false;
        for (GossipChannel channel : joined.values()) {
            hasTold |= channel.announceStop();
        }
        return hasTold;
    }

    @Override
    public List<NetworkMember> membersOf(ByteString name) {
        return byName(name)
                .filter(channel -> !channel.hasLeft())
                .map(channel -> channel.view().takingPart())
                .orElse(List.of());
    }
}
