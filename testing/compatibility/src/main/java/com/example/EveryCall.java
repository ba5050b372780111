package com.example;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.cluster.Answers;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.ClusterMember;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.data.Scope;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.peer.ChannelStatus;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.SendCriteria;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** Calls every public method of a cluster's member and of a peer. */
final class EveryCall {
    private EveryCall() {}

    static void ofACluster(Path identity, String address, Executor executor) {
        try (NodeResources resources = NodeResources.create();
                Cluster cluster = Cluster.of(identity, address)
                        .seeds("cluster.internal:7946")
                        .properties(Map.of("zone", "a"))
                        .label(Cluster.LABEL)
                        .pace(LivenessConfig.wan())
                        .settings(Path.of("core.yaml"))
                        .admitting(member -> member.properties().containsKey("zone"))
                        .listeningAt("0.0.0.0:7946")
                        .storage(Path.of("storage"))
                        .meters(Meters.NONE)
                        .resources(resources)
                        .start()
                        .join()) {
            ClusterMember self = cluster.self().join();
            List<ClusterMember> others = cluster.members().join();
            Subscription members = cluster.onMembers(
                    executor, change -> System.out.println(change.member().name() + " has " + change.kind()));
            members.close();
            cluster.setProperties(Map.of("zone", "b")).join();
            SharedData data = cluster.data();
            data.map("routes")
                    .put("billing", ByteString.EMPTY, Duration.ofHours(1))
                    .heldBy(2)
                    .join();
            cluster.data("zone b", member -> "b".equals(member.properties().get("zone")))
                    .join();
            cluster.tell(others.get(0), "greeting", ByteString.EMPTY);
            ByteString one = cluster.ask(self, "version", ByteString.EMPTY, Duration.ofSeconds(1))
                    .join();
            Answers all = cluster.ask(any -> true, "version", one, Duration.ofSeconds(1))
                    .join();
            all.missing().forEach((who, why) -> System.out.println(who.name() + " " + why));
            cluster.onMessage(
                            "greeting",
                            executor,
                            message -> System.out.println(message.from().name()))
                    .close();
            cluster.onQuestion("version", executor, question -> question.value())
                    .close();
            Duration roundTrip = cluster.roundTrip(self).join();
            System.out.println(roundTrip);
            cluster.renew().join();
            ofAMember(cluster.member(), executor);
        }
    }

    static void ofAMember(GossipMember member, Executor executor) {
        member.start().join();
        PkiId id = member.pkiId();
        MspId organisation = member.organisation();
        System.out.println(member.port() + " " + id + " " + organisation + member.isInMyOrganisation(ByteString.EMPTY));
        List<NetworkMember> others = member.peers().join();
        NetworkMember self = member.self().join();
        System.out.println(others.contains(self));
        member.updateMetadata(ByteString.EMPTY).join();
        member.suspect(id).join();
        member.revalidateIdentities().join();
        System.out.println(member.identities().join().size());
        SharedData data = member.data(Scope.EVERYBODY);
        data.counter("jobs").add(1).join();
        member.joinGroup("all", any -> true).join();
        member.send(GossipMessage.getDefaultInstance(), List.of());
        member.gossip(GossipMessage.getDefaultInstance());
        Subscription messages = member.accept(GossipMessage::hasEmpty, executor, message -> message.message());
        messages.close();
        member.acceptRaw(received -> true, executor, received -> received.message())
                .close();
        List<FailedCheck> health = member.health().join();
        health.forEach(check -> System.out.println(check.component() + check.reason() + check.remedy()));
        System.out.println(member.liveness().join());
        member.watch(new OwnCertificate("of-this-program", Instant.now()));
        member.stop().join();
        member.ended().join();
    }

    static GossipMember member(NodeOptions options, MemberSettings settings, NodeResources resources) {
        return GossipMember.create(options, settings, resources, Meters.NONE);
    }

    static void ofAPeer(Path folder, Block genesis, Pages pages, Executor executor) {
        PeerOptions options = PeerOptions.embedded(
                        folder.resolve("msp"), new MspId("Org1MSP"), "peer0.org1.example.com:7051", folder)
                .withTls(folder.resolve("tls"));
        try (NodeResources resources = NodeResources.create(1, 1);
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            ofAMember(peer, executor);
            Verdict<ChannelId> joined = peer.join(genesis).join();
            ChannelId channel = joined.value();
            peer.join(folder.resolve("snapshot")).join().value();
            System.out.println(peer.channels());
            List<ChannelPeer> peers = peer.peers(channel).join();
            List<ChannelPeer> some = peer.peers(channel, peers::contains).join();
            Optional<ChannelStatus> status = peer.status(channel).join();
            System.out.println(status.map(ChannelStatus::height));
            Optional<Block> block = peer.block(channel, 0).join();
            Verdict<Long> added = peer.addBlock(channel, 0, block.orElseThrow().toByteString())
                    .join();
            ChannelLedger ledger = peer.ledger(channel);
            System.out.println(ledger + " " + added.isAccepted());
            Map<RemotePeer, String> acknowledged = peer.send(
                            GossipMessage.getDefaultInstance(),
                            new SendCriteria(channel, 1, 2, Duration.ofSeconds(1), some::contains))
                    .join();
            System.out.println(acknowledged);
            peer.updateChaincodes(channel, List.of()).join();
            peer.onLeadership(channel, executor, leads -> System.out.println(leads ? "leading" : "following"))
                    .close();
            peer.onCommit(
                            channel,
                            executor,
                            next -> System.out.println(next.getHeader().getNumber()))
                    .close();
            peer.onConfiguration(channel, executor, sequence -> System.out.println(sequence + 1))
                    .close();
            peer.addPagesTo(pages);
            peer.leave(channel).join();
        }
    }
}
