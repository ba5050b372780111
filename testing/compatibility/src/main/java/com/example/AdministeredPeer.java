package com.example;

import dev.grapevine.node.NodeOperations;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.services.admin.PeerAdmin;
import java.nio.file.Path;

/** Configures, monitors and administers a peer as the manual shows. */
final class AdministeredPeer {
    private AdministeredPeer() {}

    static PeerOptions configure() throws Exception {
        PeerOptions options = PeerOptions.read(Path.of("core.yaml"))
                .with("ledger.backups.rootDir", Path.of("backups"))
                .with("peer.gossip.aliveTimeInterval", "2s");
        return options;
    }

    static GossipPeer monitor(PeerOptions options, NodeResources resources) throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        GossipPeer peer = GossipPeer.create(options, resources, meters);
        peer.start().join();
        OperationsSettings settings = OperationsSettings.at("127.0.0.1:9443");
        OperationsEndpoint endpoint =
                NodeOperations.start(settings, peer, "1.0", meters, LogSpec.UNMANAGED).orElseThrow();
        endpoint.pages().add("/hello", (method, body) -> Reply.json(200, "greeting", "hello"));
        return peer;
    }

    static Path administer(GossipPeer peer, ChannelId channel) throws Exception {
        PeerAdmin admin = peer.admin();
        BackupResult backup = admin.backup().join(); // the peer keeps committing
        Path snapshot = admin.snapshot(channel).join(); // another peer can join from it
        admin.prune(channel, 1000).join(); // keeps the newest 1,000 blocks

        // A peer that starts on the restored directory continues from the backup.
        StoppedPeer.restore(Path.of(backup.getDirectory()), backup.getNumber(), Path.of("restored"), Progress.NONE);
        return snapshot;
    }
}
