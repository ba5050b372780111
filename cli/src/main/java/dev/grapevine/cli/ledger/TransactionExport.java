package dev.grapevine.cli.ledger;

import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.DeliveredChain;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.ledger.state.Height;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.jspecify.annotations.Nullable;

/** Streams the transactions of a range of blocks from a peer's Deliver service. It passes on all of them, or fails and says where to resume. */
final class TransactionExport {
    private static final Duration CAUSE_TIMEOUT = Duration.ofSeconds(10);

    private final ConnectionOptions node;
    private final String channel;

    /** The first transaction that has not been printed. The thread that reports the progress reads it too. */
    private volatile Height next;

    TransactionExport(ConnectionOptions node, String channel, Height first) {
        this.node = node;
        this.channel = channel;
        this.next = first;
    }

    /** @param to the last block, or null for the peer's newest block at the start */
    void run(@Nullable Long to, Consumer<ShownTransaction> printer) {
        try {
            long last = lastBlock(to);
            node.output().during(() -> "reading block " + next.block() + " of " + last, () -> stream(last, printer));
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.getMessage() + "\nThe output is incomplete. Resume with --from " + next);
        }
    }

    private long lastBlock(@Nullable Long to) {
        BlockchainInfo info = node.ask(connection -> new PeerClient(connection).info(channel));
        long newest = info.getHeight() - 1;
        long first = PeerClient.firstBlock(info);
        if (next.block() < first) {
            throw new CommandFailure("the peer lacks the blocks before " + first
                    + ", because it has pruned them or has joined from a snapshot; ask another peer for those");
        }
        // An export that has reached the end of the chain resumes at the start of the block that is yet to come.
        if (to == null ? next.compareTo(Height.ofBlock(newest + 1)) > 0 : to > newest) {
            throw new CommandFailure(
                    "the peer has no block " + (to == null ? next.block() : to) + " yet; its newest is " + newest);
        }
        return to == null ? newest : to;
    }

    private void stream(long last, Consumer<ShownTransaction> printer) {
        try (DeliveredChain chain = new DeliveredChain(() -> node.open(node.address()), channel, () -> false)) {
            for (long number = next.block(); number <= last; number++) {
                ShownTransaction.allOf(read(chain, number), next.transaction()).forEach(transaction -> {
                    printer.accept(transaction);
                    next = transaction.next();
                });
                next = Height.ofBlock(number + 1);
            }
        }
    }

    private Block read(DeliveredChain chain, long number) {
        try {
            Block block = chain.readExisting(number);
            if (block.getHeader().getNumber() != number) {
                throw new CommandFailure("the peer has sent block "
                        + Long.toUnsignedString(block.getHeader().getNumber()) + " in place of block " + number);
            }
            return block;
        } catch (IOException e) {
            throw new CommandFailure(e.getMessage() + cause(number));
        }
    }

    /** Deliver refuses with a bare status, whereas QSCC names the cause. */
    private String cause(long number) {
        try {
            node.tell(connection -> new PeerClient(connection, CAUSE_TIMEOUT).block(channel, number));
            return "";
        } catch (CommandFailure refusal) {
            return "; " + refusal.getMessage();
        }
    }
}
