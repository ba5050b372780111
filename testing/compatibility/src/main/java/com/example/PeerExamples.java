package com.example;

import dev.grapevine.cluster.Cluster;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.access.PrivateKeyValue;
import dev.grapevine.ledger.access.QueryPage;
import dev.grapevine.micrometer.MicrometerMeters;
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
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The Java blocks of embed.md, private-data.md and rich-queries.md. */
abstract class PeerExamples {
    abstract void refresh(Object... changed);

    PeerOptions settings() throws Exception {
        PeerOptions options = PeerOptions.read(Path.of("core.yaml"))
                .with("ledger.backups.rootDir", Path.of("backups"))
                .with("peer.gossip.aliveTimeInterval", "2s");
        return options;
    }

    void administration(GossipPeer peer, ChannelId channel) throws Exception {
        PeerAdmin admin = peer.admin();
        BackupResult backup = admin.backup().join(); // the peer keeps committing
        Path snapshot = admin.snapshot(channel).join(); // another peer can join from it
        admin.prune(channel, 1000).join(); // keeps the newest 1,000 blocks

        // A peer that starts on the restored directory continues from the backup.
        StoppedPeer.restore(Path.of(backup.getDirectory()), backup.getNumber(), Path.of("restored"), Progress.NONE);
    }

    void routes(PeerOptions options, NodeResources resources) throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        GossipPeer peer = GossipPeer.create(options, resources, meters);
        peer.start().join();
        OperationsSettings settings = OperationsSettings.at("127.0.0.1:9443");
        OperationsEndpoint endpoint = NodeOperations.start(settings, peer, "1.0", meters, LogSpec.UNMANAGED).orElseThrow();
        endpoint.pages().add("/hello", (method, body) -> Reply.json(200, "greeting", "hello"));
    }

    void micrometer(PeerOptions options, NodeResources resources, Path identity, String address, MeterRegistry registry) throws Exception {
        GossipPeer peer = GossipPeer.create(options, resources, new MicrometerMeters(registry));
        Cluster cluster = Cluster.of(identity, address).meters(new MicrometerMeters(registry)).start().join();
    }

    void privateData(GossipPeer peer, ChannelId channel, Executor executor) {
        ChannelLedger ledger = peer.ledger(channel);
        Optional<PrivateKeyValue> price = ledger.getPrivate("assets", "prices", "car1").join();
        List<PrivateKeyValue> first = ledger.rangePrivate("assets", "prices", "", "", 100).join();
        Runnable stop = ledger.onLatePrivateData(executor, late -> refresh(late.collection(), late.keys()));
    }

    QueryPage<KeyValue> query(ChannelLedger ledger) {
        QueryPage<KeyValue> page = ledger.query("shop", "{\"selector\": {\"owner\": \"tom\"}}", 100, "").join();
        return page;
    }
}
