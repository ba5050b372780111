package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.laboratory.bench.network.DistanceReport.Figure;
import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.Commits;
import dev.grapevine.laboratory.bench.rig.Load;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.LongLine;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Envelope;

/** Takes one network of {@link DistantPeers} through the parts of the benchmark. */
record DistanceRun(DistantPeers peers, LongLine line, DistanceReport report) {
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

    private static final long HEIGHT = ChainLoad.FIRST_BLOCK + BLOCKS;
    private static final int BACKLOG_CHANNEL = 1;
    private static final int LIVE_CHANNEL = 2;

    /** Handshakes and heartbeats stay below this size, so more bytes on the line are part of a block. */
    private static final int CHATTER_BYTES = 100_000;

    private static final Duration QUIET = Duration.ofSeconds(1);

    void measure(List<Part> parts) throws IOException {
        long backlog = parts.contains(Part.ORDERER) || parts.contains(Part.PEER) ? fill(BACKLOG_CHANNEL) : 0;
        if (parts.contains(Part.ORDERER)) {
            fromOrderer(backlog);
        }
        if (parts.stream().allMatch(Part.ORDERER::equals)) {
            return;
        }
        Peer leader = peers.start(DistantPeers.LEADER);
        Peer follower = peers.start(DistantPeers.FOLLOWER);
        leader.join(ValidChains.channel(LIVE_CHANNEL));
        follower.join(ValidChains.channel(LIVE_CHANNEL));
        follower.join(ValidChains.FIRST);
        if (parts.contains(Part.PEER)) {
            leader.join(ValidChains.channel(BACKLOG_CHANNEL));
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
        Peer lone = peers.start(DistantPeers.LONE);
        long last = fill(DistantPeers.LAST_CHANNEL);
        report.add(Figure.FIRST_CHANNEL_MB_PER_S, catchUp(lone, BACKLOG_CHANNEL, backlog));
        for (int idle = BACKLOG_CHANNEL + 1; idle < DistantPeers.LAST_CHANNEL; idle++) {
            lone.join(ValidChains.channel(idle));
        }
        report.add(Figure.TENTH_CHANNEL_MB_PER_S, catchUp(lone, DistantPeers.LAST_CHANNEL, last));
        lone.process().stop();
    }

    /** Joins a channel, and returns the MB/s from the arrival of the first block's beginning to the last commit. */
    private double catchUp(Peer peer, int channel, long bytes) {
        long before = bytesOnceQuiet();
        CompletableFuture<Long> start = CompletableFuture.supplyAsync(() -> {
            Await.until("no block has crossed the line", () -> line.bytesOut() - before > CHATTER_BYTES);
            return System.nanoTime();
        });
        peer.join(ValidChains.channel(channel));
        return 1e3 * bytes / (commits(peer, channel, () -> {}).nanoTimeOf(HEIGHT - 1) - start.join());
    }

    private void lag(Peer leader, Peer follower) {
        leader.awaitMember(ValidChains.channel(LIVE_CHANNEL));
        List<Envelope> transactions = peers.prepare(LIVE_CHANNEL, BLOCKS);
        try (Commits near = watch(leader, LIVE_CHANNEL)) {
            long before = bytesOnceQuiet();
            Commits far = commits(follower, LIVE_CHANNEL, () -> peers.order(transactions, BLOCK_INTERVAL));
            Await.until("the leader lacks blocks", () -> near.height() == HEIGHT);
            long worst = LongStream.range(ChainLoad.FIRST_BLOCK, HEIGHT)
                    .map(block -> far.nanoTimeOf(block) - near.nanoTimeOf(block))
                    .max()
                    .orElseThrow();
            report.add(Figure.WORST_LAG_S, worst / 1e9);
            report.add(Figure.LAG_BYTES_PERCENT, 100.0 * (bytesOnceQuiet() - before) / size(transactions));
        }
    }

    /** Runs an action once a peer has the chaincode's definition, and returns the peer's commits when it has all blocks. */
    private static Commits commits(Peer peer, int channel, Runnable action) {
        try (Commits commits = watch(peer, channel)) {
            peer.await("has committed no block", Await.INTERVAL, () -> commits.height() >= ChainLoad.FIRST_BLOCK);
            action.run();
            peer.await("lacks blocks", Await.INTERVAL, () -> commits.height() == HEIGHT);
            return commits;
        }
    }

    private static Commits watch(Peer peer, int channel) {
        return new Commits(peer.name(), 1).follow(peer.client(), ValidChains.channel(channel));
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
    private void pushes(Peer leader) throws IOException {
        peers.network().serve(new LoadChaincode.Writes(0, 0, PUSH_BYTES), Namespaces.HUB);
        peers.network().enter(leader);
        peers.network().define(1, 1);
        try (Connection client = leader.client()) {
            List<AsyncGateway> gateway = List.of(new AsyncGateway(client, leader.mspId()));
            Network.awaitService(Workload.PRIVATE, gateway, List.of(leader));
            Load load = new Load(Workload.PRIVATE, gateway, new AtomicLong(), PUSHES, PUSHES);
            load.offer(PUSHES_PER_SECOND, PUSHES);
            long end = System.nanoTime();
            Network.awaitService(Workload.PRIVATE, gateway, List.of(leader));
            report.add(Figure.RECOVERY_S, (System.nanoTime() - end) / 1e9);
            load.close();
            report.add(Figure.PUSHES_FAILED, load.failures().failures());
            if (load.failures().failures() > 0) {
                report.note("first_failure", load.failures().firstFailure());
            }
        }
    }
}
