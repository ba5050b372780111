package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.proto.ChannelId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.FilteredBlock;
import org.hyperledger.fabric.protos.peer.FilteredTransaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** Records when one peer's commit events arrive, and checks that no block is missing and every transaction is valid. One thread at a time records. */
public final class Commits implements AutoCloseable {
    private final String peer;
    private final int transactionsPerBlock;
    private final Map<Long, Long> nanoTimes = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    /** The genesis block has no event. */
    private volatile long height = 1;

    private volatile @Nullable Connection connection;

    public Commits(String peer, int transactionsPerBlock) {
        this.peer = peer;
        this.transactionsPerBlock = transactionsPerBlock;
    }

    /** Subscribes to the blocks that have not been reported yet, until {@link #close} closes the connection. */
    public Commits follow(Connection client, ChannelId channel) {
        connection = client;
        CompletableFuture<Void> unused = EventStream.ofBlocks(
                        client,
                        DeliverGrpc.getDeliverFilteredMethod(),
                        channel,
                        height(),
                        response -> add(response.getFilteredBlock(), System.nanoTime()))
                .ended()
                .thenAccept(status -> {
                    if (client.equals(connection)) {
                        fail("ended its stream of commit events: " + status.getCode() + " " + status.getDescription());
                    }
                });
        return this;
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }

    void add(FilteredBlock block, long nanoTime) {
        long number = block.getNumber();
        int expected = number < ChainLoad.FIRST_BLOCK ? 1 : transactionsPerBlock;
        if (number != height) {
            fail("reported block " + number + " instead of block " + height);
        } else if (block.getFilteredTransactionsCount() != expected) {
            fail("reported " + block.getFilteredTransactionsCount() + " transactions in block " + number
                    + " instead of " + expected);
        }
        for (FilteredTransaction transaction : block.getFilteredTransactionsList()) {
            if (transaction.getTxValidationCode() != TxValidationCode.VALID) {
                fail("marked a transaction of block " + number + " as " + transaction.getTxValidationCode());
            }
        }
        nanoTimes.put(number, nanoTime);
        height = number + 1;
    }

    /** Makes the run fail. The text continues a sentence that begins with the peer's name. */
    private void fail(String text) {
        failure.compareAndSet(null, peer + " " + text);
    }

    /**
     * Returns the number of the next block that the peer has to report.
     *
     * @throws CommandFailure if the peer has reported anything wrong
     */
    public long height() {
        long reached = height;
        String text = failure.get();
        if (text != null) {
            throw new CommandFailure(text);
        }
        return reached;
    }

    public long nanoTimeOf(long block) {
        Long time = nanoTimes.get(block);
        if (time == null) {
            throw new CommandFailure(peer + " has not reported block " + block);
        }
        return time;
    }
}
