package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.laboratory.bench.LoadChaincode;
import dev.grapevine.laboratory.bench.ValidChains;
import dev.grapevine.laboratory.bench.network.DistanceReport.Figure;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.CommitStream;
import dev.grapevine.laboratory.bench.processes.Commits;
import dev.grapevine.laboratory.bench.processes.Deployment;
import dev.grapevine.laboratory.bench.processes.LongLine;
import dev.grapevine.laboratory.bench.processes.Namespaces;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Envelope;

/** Takes one network of {@link DistantPeers} through the parts of the benchmark. */
final class DistanceRun {
    enum Part {
        ORDERER,
        PEER,
        LAG,
        PUSHES;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final int PUSHES = 150;
    private static final int PUSHES_PER_SECOND = 10;
    private static final int PUSH_BYTES = 500_000;

    private static final int BLOCKS = 24;
    private static final Duration BLOCK_INTERVAL = Duration.ofMillis(500);
    /** Block 1 defines the chaincode. */
    private static final int FIRST_BLOCK = 2;

    private static final int HEIGHT = FIRST_BLOCK + BLOCKS;
    private static final int BACKLOG_CHANNEL = 1;
    private static final int LIVE_CHANNEL = 2;

    /** Handshakes and heartbeats stay below this size, so more bytes on the line are part of a block. */
    private static final int CHATTER_BYTES = 100_000;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final DistantPeers peers;
    private final LongLine line;
    private final DistanceReport report;

    DistanceRun(DistantPeers peers, LongLine line, DistanceReport report) {
        this.peers = peers;
        this.line = line;
        this.report = report;
    }

    void measure(List<Part> parts) throws IOException {
        long backlog = parts.contains(Part.ORDERER) || parts.contains(Part.PEER) ? fill(BACKLOG_CHANNEL) : 0;
        if (parts.contains(Part.ORDERER)) {
            fromOrderer(backlog);
        }
        if (parts.stream().allMatch(Part.ORDERER::equals)) {
            return;
        }
        GatewayPeer leader = peers.start(DistantPeers.LEADER);
        GatewayPeer follower = peers.start(DistantPeers.FOLLOWER);
        peers.join(leader, LIVE_CHANNEL);
        peers.join(follower, LIVE_CHANNEL);
        peers.join(follower, 0);
        if (parts.contains(Part.PEER)) {
            peers.join(leader, BACKLOG_CHANNEL);
            commits(leader, BACKLOG_CHANNEL, () -> {});
            long before = line.bytesOut();
            report.add(Figure.PEER_MB_PER_S, catchUp(follower, BACKLOG_CHANNEL, backlog));
            report.add(Figure.PEER_BYTES_PERCENT, 100.0 * (bytesOnceQuiet() - before) / backlog);
        }
        if (parts.contains(Part.LAG)) {
            lag(leader, follower);
        }
        if (parts.contains(Part.PUSHES)) {
            pushes(leader);
        }
    }

    /** Orders a channel's blocks, and returns their size. */
    private long fill(int channel) {
        List<Envelope> transactions = peers.prepare(channel, BLOCKS);
        peers.order(transactions, Duration.ZERO);
        return size(transactions);
    }

    private static long size(List<Envelope> transactions) {
        return transactions.stream().mapToLong(Envelope::getSerializedSize).sum();
    }

    private void fromOrderer(long backlog) {
        GatewayPeer lone = peers.start(DistantPeers.LONE);
        long last = fill(DistantPeers.LAST_CHANNEL);
        report.add(Figure.FIRST_CHANNEL_MB_PER_S, catchUp(lone, BACKLOG_CHANNEL, backlog));
        for (int idle = BACKLOG_CHANNEL + 1; idle < DistantPeers.LAST_CHANNEL; idle++) {
            peers.join(lone, idle);
        }
        report.add(Figure.TENTH_CHANNEL_MB_PER_S, catchUp(lone, DistantPeers.LAST_CHANNEL, last));
        lone.process().stop();
    }

    /** Joins a channel, and returns the MB/s from the arrival of the first block's beginning to the last commit. */
    private double catchUp(GatewayPeer peer, int channel, long bytes) {
        long before = bytesOnceQuiet();
        CompletableFuture<Long> start = CompletableFuture.supplyAsync(() -> {
            Await.until("no block has crossed the line", () -> line.bytesOut() - before > CHATTER_BYTES);
            return System.nanoTime();
        });
        peers.join(peer, channel);
        return 1e3 * bytes / (commits(peer, channel, () -> {}).nanoTimeOf(HEIGHT - 1) - start.join());
    }

    private void lag(GatewayPeer leader, GatewayPeer follower) {
        leader.awaitMember(ValidChains.channel(LIVE_CHANNEL));
        List<Envelope> transactions = peers.prepare(LIVE_CHANNEL, BLOCKS);
        Commits near = new Commits(leader.process().name(), 1);
        try (CommitStream stream = watch(leader, LIVE_CHANNEL, near)) {
            long before = bytesOnceQuiet();
            Commits far = commits(follower, LIVE_CHANNEL, () -> peers.order(transactions, BLOCK_INTERVAL));
            Await.until("the leader lacks blocks", () -> near.height() == HEIGHT);
            long worst = LongStream.range(FIRST_BLOCK, HEIGHT)
                    .map(block -> far.nanoTimeOf(block) - near.nanoTimeOf(block))
                    .max()
                    .orElseThrow();
            report.add(Figure.WORST_LAG_S, worst / 1e9);
            report.add(Figure.LAG_BYTES_PERCENT, 100.0 * (bytesOnceQuiet() - before) / size(transactions));
        }
    }

    /** Runs an action once a peer has the chaincode's definition, and returns the peer's commits when it has all blocks. */
    private static Commits commits(GatewayPeer peer, int channel, Runnable action) {
        Commits commits = new Commits(peer.process().name(), 1);
        try (CommitStream stream = watch(peer, channel, commits)) {
            Await.until(peer.process().name() + " has committed no block", () -> commits.height() >= FIRST_BLOCK);
            action.run();
            Await.until(peer.process().name() + " lacks blocks", () -> commits.height() == HEIGHT);
        }
        return commits;
    }

    private static CommitStream watch(GatewayPeer peer, int channel, Commits commits) {
        return CommitStream.open(
                peer.connect("User1"), ValidChains.channel(channel).name(), commits);
    }

    /** Copies of a block may still be on their way when the peer has committed it. */
    private long bytesOnceQuiet() {
        AtomicLong seen = new AtomicLong(-CHATTER_BYTES);
        Await.until("the line is not quiet", QUIET, () -> {
            long bytes = line.bytesOut();
            return bytes - seen.getAndSet(bytes) < CHATTER_BYTES;
        });
        return seen.get();
    }

    /** Only the leader has the chaincode, so each endorsement needs the follower's acknowledgement of one push. */
    private void pushes(GatewayPeer leader) throws IOException {
        try (LoadChaincode chaincode = new LoadChaincode(
                        new LoadChaincode.Writes(0, 0, PUSH_BYTES), new Endpoint(Namespaces.HUB, Ports.free()));
                Connection client = leader.connect("User1")) {
            Deployment deployment = new Deployment(peers.chain(), chaincode);
            deployment.join(leader::connectAsAdmin);
            deployment.define(List.of(leader::connectAsAdmin), 1);
            AsyncGateway gateway = new AsyncGateway(client, leader.mspId());
            awaitWrite(gateway);
            Load load = new Load(Workload.PRIVATE, List.of(gateway), new AtomicLong(), PUSHES, PUSHES);
            load.offer(PUSHES_PER_SECOND, PUSHES);
            long end = System.nanoTime();
            awaitWrite(gateway);
            report.add(Figure.RECOVERY_S, (System.nanoTime() - end) / 1e9);
            load.close();
            report.add(Figure.PUSHES_FAILED, load.failures().failures());
            if (load.failures().failures() > 0) {
                report.note("first_failure", load.failures().firstFailure());
            }
        }
    }

    private static void awaitWrite(AsyncGateway gateway) {
        Await.until(
                "no private write is committed",
                POLL,
                () -> Workload.PRIVATE
                        .start(gateway, 0)
                        .handle((done, failure) -> failure == null)
                        .join());
    }
}
