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
    /** The arguments are the peer's directory, its address, another peer's address, and the genesis block file. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Path storage = folder.resolve("storage");
        PeerOptions options = PeerOptions.embedded(folder.resolve("msp"), new MspId("Org1MSP"), arguments[1], storage)
                .withTls(folder.resolve("tls"))
                .with("ledger.fabricRelease", "3.1.6")
                .with("peer.gossip.bootstrap", arguments[2]);

        // All peers of a process share these threads. Each peer also has its own event loop.
        try (NodeResources resources = NodeResources.create();
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();

            // A peer reopens its channels after a restart, so it needs the genesis block only once.
            ChannelId channel = new ChannelId("mychannel");
            if (!peer.channels().contains(channel)) {
                Block genesis = Block.parseFrom(Files.readAllBytes(Path.of(arguments[3])));
                peer.join(genesis).join().value(); // fails if the channel cannot be joined
            }

            // Each listener gets its events in order, on its executor. A slow listener does not block the peer.
            Executor executor = ForkJoinPool.commonPool();
            peer.onLeadership(channel, executor, leads -> System.out.println(leads ? "leading" : "following"));
            peer.onCommit(
                    channel,
                    executor,
                    block -> System.out.println("block " + block.getHeader().getNumber()));

            // Queries return futures, so the peer never waits for the caller.
            peer.status(channel).join().ifPresent(status -> System.out.println("at height " + status.height()));

            System.in.read();
        }
    }
}
