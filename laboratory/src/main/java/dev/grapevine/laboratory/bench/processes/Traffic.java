package dev.grapevine.laboratory.bench.processes;

import com.google.common.base.Suppliers;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Delays;
import dev.grapevine.laboratory.bench.rig.Orderers;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;

/** Broadcasts the workload to an orderer block by block, and relates the peers' commit events to the broadcasts. */
final class Traffic implements AutoCloseable {
    /** The warm-up stays this many blocks ahead of the median peer, well within the ten blocks that a Go peer keeps for others to pull. */
    private static final int WINDOW = 3;

    private static final Duration RETRY = Duration.ofMillis(100);
    private static final double NANOS_PER_SECOND = 1e9;

    private final Workload workload;
    private final Duration interval;
    private final Connection connection;

    /** The stream is opened with the first block, because an orderer ends a call that stays silent while the peers start. */
    private final Supplier<OrdererClient> orderer;

    private final List<Long> nanoTimes = new ArrayList<>();

    /** Connects to an orderer whose chain has only its genesis block, and has the chaincode's definition ordered. */
    Traffic(ValidChains chain, Workload workload, double blocksPerSecond) {
        this.workload = workload;
        this.interval = Duration.ofNanos((long) (NANOS_PER_SECOND / blocksPerSecond));
        this.connection = chain.connectToOrderer("User1");
        Orderers.orderFirst(connection, workload.definition());
        Await.until(
                "the orderer has not cut the first block",
                RETRY,
                () -> BlockClient.ofOrderer(connection)
                                .newest(Testbed.CHANNEL)
                                .getHeader()
                                .getNumber()
                        > 0);
        this.orderer = Suppliers.memoize(() -> new OrdererClient(connection))::get;
    }

    /** Returns the number of the next block. */
    int height() {
        return Workload.FIRST_BLOCK + nanoTimes.size();
    }

    /** Returns the serialised size of a block of the workload as the orderer delivers it. The blocks differ by a few bytes. */
    int blockBytes() {
        return BlockClient.ofOrderer(connection)
                .block(Testbed.CHANNEL, Workload.FIRST_BLOCK)
                .getSerializedSize();
    }

    /** Broadcasts the transactions of the next block at once. */
    void send() {
        List<Envelope> transactions = workload.block(height());
        nanoTimes.add(System.nanoTime());
        transactions.forEach(orderer.get()::submit);
    }

    /** Waits until the orderer has accepted everything. */
    void finish() {
        orderer.get().finish();
    }

    /** Sends blocks at the steady rate, whether or not the peers keep up, and returns their delays once all peers have them. */
    Delays steady(int blocks, Organisation organisation) {
        List<Peer> peers = organisation.peers();
        int first = height();
        long start = System.nanoTime();
        for (int sent = 1; sent <= blocks; sent++) {
            send();
            Await.moment(start + sent * interval.toNanos());
            peers.forEach(organisation::height);
        }
        return delaysFrom(first, organisation, peers);
    }

    /** Sends blocks at the steady rate until every peer has committed the first of them, and returns the delays of all. */
    Delays untilBlocksFlow(Organisation organisation, List<Peer> peers) {
        int first = height();
        Await.until("blocks do not reach all peers", interval, () -> {
            send();
            return peers.stream().allMatch(peer -> organisation.height(peer) > first);
        });
        return delaysFrom(first, organisation, peers);
    }

    /** Sends blocks as fast as most peers commit them. A peer that has missed a block does not hold up the others. */
    void fast(int blocks, Organisation organisation) {
        List<Peer> peers = organisation.peers();
        for (int sent = 0; sent < blocks; sent++) {
            Await.until(
                    "most peers have not committed block " + (height() - WINDOW),
                    Duration.ofMillis(2),
                    () -> peers.stream()
                                    .filter(peer -> organisation.height(peer) > height() - WINDOW)
                                    .count()
                            > peers.size() / 2);
            send();
        }
    }

    Delays delaysFrom(int first, Organisation organisation, List<Peer> peers) {
        finish();
        organisation.awaitHeight(peers, height());
        return new Delays(peers.stream()
                .flatMapToLong(peer -> IntStream.range(first, height())
                        .mapToLong(block -> organisation.commits(peer).nanoTimeOf(block)
                                - nanoTimes.get(block - Workload.FIRST_BLOCK))));
    }

    @Override
    public void close() {
        orderer.get().close();
        connection.close();
    }
}
