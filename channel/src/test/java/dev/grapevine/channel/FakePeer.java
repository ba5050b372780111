package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.crypto.BlockEntrance;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** One node of a test: the module's production classes over a fake network and a membership that is told who is alive. */
final class FakePeer {
    final FakeNetwork network;
    final VirtualTime.Node node;
    final SigningIdentity identity;
    final NetworkMember member;
    final FakeMembership membership;
    final RecordingMeters meters = new RecordingMeters();
    final IdentityStore identities;
    final CountingCrypto crypto;
    final NodePorts ports;
    final GossipNode gossip;
    final BlockVerification verification;
    final ChannelRouter channels;
    private final IncarnationStore incarnations = IncarnationStore.inMemory();
    final List<FakeReceived> toDiscovery = new ArrayList<>();
    final List<VerifiedBlock> delivered = new ArrayList<>();

    /** The tasks that verify blocks again once their configuration has come. */
    final List<Runnable> held = new ArrayList<>();

    long gossipLimit = -1;

    FakePeer(
            FakeNetwork network,
            MspId organisation,
            String name,
            String externalEndpoint,
            GossipConfig config,
            ModelledCrypto crypto) {
        this.network = network;
        this.node = network.time.newNode();
        this.identity = ModelledCrypto.identity(organisation, name);
        this.member = new NetworkMember(
                identity.pkiId(), externalEndpoint, name + ".internal:7051", ByteString.EMPTY, network.revision);
        this.membership = new FakeMembership(member);
        this.crypto = new CountingCrypto(crypto);
        this.identities = new IdentityStore(this.crypto, identity, 1000, node.wallTime());
        this.ports = new NodePorts(
                node,
                node,
                new FakeComm(this),
                membership,
                identities,
                this.crypto,
                identity,
                new RejectionLog(node, meters),
                new InnerMessages(100),
                meters);
        this.gossip = new GossipNode(ports, config.values(), received -> toDiscovery.add((FakeReceived) received));
        this.verification = new BlockVerification(node, node, this.crypto::verifyBlock);
        this.channels = new ChannelRouter(gossip, config, MemoryBudget.AMPLE);
        gossip.handOn(channels);
        gossip.start();
    }

    PkiId id() {
        return identity.pkiId();
    }

    GossipChannel join(ChannelId channel, MspId... organisations) {
        GossipChannel joined = join(channel, new JoinMessage(1, Set.of(organisations)));
        joined.onBlock((block, from) -> delivered.add(block));
        return joined;
    }

    GossipChannel join(ChannelId channel, JoinMessage message) {
        return channels.join(channel, message, incarnations.next(node.wallNanos()), new Entrance(channel));
    }

    GossipChannel channel(ChannelId channel) {
        return channels.channel(channel).orElseThrow();
    }

    void meet(FakePeer other) {
        membership.alive(other.member);
        identities.put(other.id(), other.identity.serialized(), node.wallTime());
    }

    ConnectionInfo connection() {
        ByteString payload = ByteString.copyFromUtf8("handshake of " + member.endpoint());
        return new ConnectionInfo(
                id(),
                identity.serialized(),
                identity.mspId(),
                payload,
                identity.sign(payload),
                member.revision(),
                "test");
    }

    /** Receives a message as if it came from another peer, at once. */
    FakeReceived receive(SignedGossipMessage message, ConnectionInfo from) {
        FakeReceived received = new FakeReceived(this, message, from);
        gossip.receive(received);
        return received;
    }

    FakeReceived receive(SignedGossipMessage message, FakePeer from) {
        return receive(message, from.connection());
    }

    List<Long> deliveredNumbers() {
        return delivered.stream().map(VerifiedBlock::number).toList();
    }

    private final class Entrance implements BlockEntrance {
        private final ChannelId channel;

        Entrance(ChannelId channel) {
            this.channel = channel;
        }

        @Override
        public void verifyGossiped(long number, ByteString block, Runnable whenHeld, Consumer<BlockVerdict> done) {
            verification.verify(channel, 0, number, block, verdict -> {
                if (verdict instanceof BlockVerdict.Premature) {
                    whenHeld.run();
                    held.add(() -> verification.verify(channel, 0, number, block, done));
                } else {
                    done.accept(verdict);
                }
            });
        }

        @Override
        public boolean addGossiped(VerifiedBlock block, PkiId sender) {
            return true;
        }

        @Override
        public long gossipLimit() {
            return gossipLimit;
        }
    }
}
