package dev.grapevine.cli.reads;

import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The peers of one seed. The subject and the healthy peer are both of Org1, and do not know each other until they are connected. The witnesses
 * are the anchor peers of Org2 and Org3, and run only to reveal a fork.
 */
final class Peers implements AutoCloseable {
    final Chain chain;
    final Path storage;

    private final Testbed testbed;
    private final Path directory;
    private final NetworkDescription network;
    private final NodeResources ofOthers = NodeResources.create(1, 1);
    private final NodeResources ofSubject = NodeResources.create(1, 1);
    private final Map<String, Object> settings = new HashMap<>();
    private final List<Node> witnesses = new ArrayList<>();
    private Node healthy;
    private Node subject;
    private boolean areConnected;

    /** Work on the files of the stopped subject. */
    @FunctionalInterface
    interface Maintenance {
        void run(PeerOptions options) throws IOException;
    }

    /**
     * @param pullRetryThreshold for how long the subject's streams wait for private data
     * @param hasWitnesses whether the channel has anchor peers, which the peers keep dialling
     */
    Peers(Testbed testbed, Path directory, Duration pullRetryThreshold, boolean hasWitnesses) throws IOException {
        this.testbed = testbed;
        this.directory = directory;
        storage = directory.resolve("subject");
        network = hasWitnesses
                ? testbed.network.withAnchorPeers(2, Testbed.freeEndpoint()).withAnchorPeers(3, Testbed.freeEndpoint())
                : testbed.network;
        chain = new Chain(testbed, network);
        settings.put("ledger.backups.rootDir", backups().toString());
        setPullRetryThreshold(pullRetryThreshold);
        healthy = new Node(
                testbed, Node.spec(network.peer(1, 0), Testbed.freeEndpoint(), directory.resolve("healthy")), ofOthers);
        subject = startSubject();
    }

    Node healthy() {
        return healthy;
    }

    Node subject() {
        return subject;
    }

    Path backups() {
        return directory.resolve("backups");
    }

    /** Takes effect at the subject's next start. */
    void setPullRetryThreshold(Duration time) {
        settings.put("peer.gossip.pvtData.pullRetryThreshold", time);
    }

    /** Takes effect at the subject's next start. */
    void useArchive() throws IOException {
        settings.put(
                "ledger.retention.archiveDir",
                Files.createDirectories(directory.resolve("archive")).toString());
    }

    /** Restarts the subject at a new address and without the peers that it has known, which disconnects it. */
    void restart(Maintenance maintenance) throws IOException {
        subject.close();
        maintenance.run(subject.spec.options());
        Files.deleteIfExists(storage.resolve("peers"));
        subject = startSubject();
        areConnected = false;
    }

    void disconnect() throws IOException {
        if (areConnected) {
            restart(options -> {});
        }
    }

    /** Makes the healthy peer dial the subject, which keeps running. */
    void connect() throws IOException {
        if (!areConnected) {
            healthy.close();
            healthy = new Node(testbed, healthy.spec.with("peer.gossip.bootstrap", subject.address()), ofOthers);
            areConnected = true;
        }
    }

    /** Stalls the subject's validation until the future is completed. */
    CompletableFuture<Boolean> occupyWorker() {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        ofSubject.workers().execute(released::join);
        return released;
    }

    /** The subject finds the witnesses at its next start. */
    void startWitnesses() throws IOException {
        Path files = Files.createTempDirectory(directory, "witnesses");
        for (int organisation : List.of(2, 3)) {
            Endpoint anchor = network.organisation(organisation).endpoints().get(0);
            Node witness = new Node(
                    testbed,
                    Node.spec(network.peer(organisation, 0), anchor, files.resolve("org" + organisation)),
                    ofOthers);
            witnesses.add(witness);
            witness.peer.join(chain.genesis()).join().value();
            chain.feed(witness);
        }
    }

    void stopWitnesses() {
        witnesses.forEach(Node::close);
        witnesses.clear();
    }

    private Node startSubject() throws IOException {
        PeerSpec spec = Node.spec(network.peer(1, 1), Testbed.freeEndpoint(), storage);
        for (Map.Entry<String, Object> setting : settings.entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        return new Node(testbed, spec, ofSubject);
    }

    @Override
    public void close() {
        try (ofOthers;
                ofSubject) {
            stopWitnesses();
            subject.close();
            healthy.close();
        }
    }
}
