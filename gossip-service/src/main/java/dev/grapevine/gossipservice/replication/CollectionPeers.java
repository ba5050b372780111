package dev.grapevine.gossipservice.replication;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.gossipservice.privdata.Copies;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The other peers of a channel, with which private data is exchanged. */
public record CollectionPeers(GossipChannel channel, NodePorts ports) implements ChannelMembers {
    private static final Duration RECENT = Duration.ofSeconds(1);

    @Override
    public List<Member> all() {
        return channel.wholePeers().stream().flatMap(this::describe).toList();
    }

    @Override
    public ByteString self() {
        return ports.self().serialized();
    }

    @Override
    public Optional<ByteString> identity(PkiId peer) {
        return ports.identities().get(peer, ports.scheduler().wallTime()).map(ValidIdentity::serialized);
    }

    @Override
    public boolean isCutOff(RemotePeer member) {
        return Optional.ofNullable(member.pkiId())
                .filter(ports.comm()::isBroken)
                .isPresent();
    }

    @Override
    public boolean isReceiving(RemotePeer member, Duration within) {
        PkiId id = member.pkiId();
        long now = ports.scheduler().nanoTime();
        return id != null && ports.membership().progressAt(id).stream().anyMatch(at -> now - at < within.toNanos());
    }

    @Override
    public void send(SignedGossipMessage message, RemotePeer receiver) {
        ports.comm().send(message, receiver);
    }

    @Override
    public void withdraw(SignedGossipMessage message, RemotePeer receiver) {
        Optional.ofNullable(receiver.pkiId()).ifPresent(id -> ports.comm().withdraw(message, id));
    }

    @Override
    public void push(
            SignedGossipMessage message, List<RemotePeer> receivers, Duration patience, Consumer<Copies> done) {
        ports.comm()
                .sendWithAck(message, receivers, receivers.size(), patience, results -> done.accept(copies(results)));
    }

    private Copies copies(Map<RemotePeer, String> results) {
        // The reason goes to a client, which may not learn a member's internal address.
        String failure = results.entrySet().stream()
                .filter(result -> !result.getValue().isEmpty())
                .map(result -> explain(result.getKey(), result.getValue()))
                .map(Printable::of)
                .findFirst()
                .orElse("");
        return new Copies(
                (int) results.values().stream().filter(String::isEmpty).count(), failure);
    }

    /** A receiver that reports arriving data is not silent, so a gateway does not repeat the endorsement for it. */
    private String explain(RemotePeer receiver, String reason) {
        boolean isOverloaded = reason.startsWith("no acknowledgement") && isReceiving(receiver, RECENT);
        if (reason.equals("bulk-lane-full")) {
            return "the connection is overloaded: its queue is full";
        }
        return isOverloaded ? "the connection is overloaded: " + reason : reason;
    }

    private Stream<Member> describe(ChannelPeer peer) {
        return ports.identities().get(peer.pkiId(), ports.scheduler().wallTime()).stream()
                .map(identity -> new Member(
                        peer.member().remotePeer(),
                        identity.serialized(),
                        peer.member().isExtended(),
                        peer.ledgerHeight()));
    }
}
