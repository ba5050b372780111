package com.example;

import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.hyperledger.fabric.protos.common.Block;

/** Replicates a channel and prints its blocks until Enter is pressed. */
public final class ChannelFollower {
    /** Takes the folder of the peer, its own address, the address of another peer, and the file of the genesis block. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Path storage = folder.resolve("storage");
        PeerOptions options = PeerOptions.embedded(folder.resolve("msp"), new MspId("Org1MSP"), arguments[1], storage)
                .withTls(folder.resolve("tls"))
                .withSettings(
                        settings -> settings.withDiscovery(settings.discovery().withBootstrap(arguments[2])));

        // Threads are shared by all peers of a process; a peer has one of its own besides.
        try (NodeResources resources = NodeResources.create();
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();

            // A peer remembers its channels over a restart. The first time, the genesis block lets it in.
            ChannelId channel = new ChannelId("mychannel");
            if (!peer.channels().contains(channel)) {
                Block genesis = Block.parseFrom(Files.readAllBytes(Path.of(arguments[3])));
                peer.join(genesis).join().value(); // fails if the channel cannot be joined
            }

            // Listeners run on the executor they are given, each one's events in order. A slow one holds up nobody.
            Executor executor = ForkJoinPool.commonPool();
            peer.onLeadership(channel, executor, leads -> System.out.println(leads ? "leading" : "following"));
            peer.onCommit(
                    channel,
                    executor,
                    block -> System.out.println("block " + block.getHeader().getNumber()));

            // Questions return futures; the protocol never waits for the caller.
            peer.status(channel).join().ifPresent(status -> System.out.println("at height " + status.height()));

            System.in.read();
        }
    }
}
