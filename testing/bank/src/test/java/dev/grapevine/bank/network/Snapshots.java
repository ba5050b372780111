package dev.grapevine.bank.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.bank.checks.SnapshotsMatchChain;
import dev.grapevine.cli.client.SnapshotClient;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Takes the snapshots of one peer, one at a time, and records each in the journal. */
public final class Snapshots {
    /** Scheduled snapshots are of every so many blocks, so that different peers often take the same one. */
    private static final int SPACING = 3;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Peer peer;

    Snapshots(Peer peer) {
        this.peer = peer;
    }

    /** Takes an immediate or a scheduled snapshot, and returns its directory, which now belongs to the caller. */
    public synchronized Path take(RandomGenerator random) throws IOException {
        SnapshotClient client = new SnapshotClient(peer.admin());
        Path completed = peer.dataDirectory().resolve("snapshots/completed").resolve(Network.CHANNEL.name());
        awaitNonePending(client);
        for (Path leftOver : list(completed)) {
            Directories.delete(leftOver);
        }
        boolean immediate = random.nextBoolean();
        long minBlock =
                immediate ? peer.height() - 1 : (peer.network().orderer().height() / SPACING + 1) * SPACING;
        client.request(Network.CHANNEL.name(), immediate ? 0 : minBlock);
        awaitNonePending(client);
        Path snapshot = list(completed).stream()
                .max(Comparator.comparingLong(Snapshots::block))
                .orElseThrow(() -> new IOException("the peer has given up the snapshot"));
        JsonNode hashes = JSON.readTree(
                snapshot.resolve("_snapshot_additional_metadata.json").toFile());
        peer.journal()
                .add(new SnapshotsMatchChain.Snapshot(
                        peer.id(),
                        minBlock,
                        block(snapshot),
                        hashes.path("last_block_commit_hash").asText(),
                        hashes.path("snapshot_hash").asText()));
        Path own = Files.createTempDirectory(peer.network().directory(), "snapshot");
        Files.delete(own);
        return Files.move(snapshot, own);
    }

    private static long block(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString());
    }

    private static void awaitNonePending(SnapshotClient client) throws IOException {
        long start = System.nanoTime();
        for (List<Long> pending = client.pending(Network.CHANNEL.name());
                !pending.isEmpty();
                pending = client.pending(Network.CHANNEL.name())) {
            if (System.nanoTime() - start > Client.TIMEOUT.toNanos()) {
                throw new IOException("the snapshots of blocks " + pending + " are still pending");
            }
            Await.pause(POLL);
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
