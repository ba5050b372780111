package dev.grapevine.cli.ledger;

import dev.grapevine.cli.client.BlockRange;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.ledger.state.Height;
import java.util.Objects;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.jspecify.annotations.Nullable;

/** Streams the transactions of a range of blocks from a peer's Deliver service. It passes on all of them, or fails and says where to resume. */
final class TransactionExport {
    private final ConnectionOptions node;
    private final String channel;
    private final BlockCheck check;
    private final Consumer<ShownTransaction> printer;

    /** The first transaction that has not been printed. The thread that reports the progress reads it too. */
    private volatile Height next;

    /** A block waits for the next one, whose link shows whether it was changed together with its header. */
    private @Nullable Block held;

    TransactionExport(
            ConnectionOptions node,
            String channel,
            Height first,
            BlockCheck check,
            Consumer<ShownTransaction> printer) {
        this.node = node;
        this.channel = channel;
        this.next = first;
        this.check = check;
        this.printer = printer;
    }

    /** @param to the last block, or null for the peer's newest block at the start */
    void run(@Nullable Long to) {
        try {
            BlockRange range = range(to);
            node.output().during(() -> "reading block " + next.block() + " of " + range.last(), () -> {
                range.forEach(this::add);
                printHeld();
            });
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.getMessage() + "\nThe output is incomplete. Resume with --from " + next);
        }
    }

    private BlockRange range(@Nullable Long to) {
        BlockchainInfo chain = node.ask(connection -> new PeerClient(connection).info(channel));
        // An export that has reached the end of the chain resumes at the start of the block that is yet to come.
        boolean isBeyond = next.compareTo(Height.ofBlock(chain.getHeight())) > 0;
        long last = Objects.requireNonNullElse(to, isBeyond ? next.block() : chain.getHeight() - 1);
        BlockRange range = new BlockRange(node, channel, next.block(), last);
        range.requireIn(chain);
        return range;
    }

    private void add(Block block) {
        check.requireLink(block);
        printHeld();
        check.add(block);
        held = block;
    }

    private void printHeld() {
        if (held != null) {
            ShownTransaction.allOf(held, next.transaction()).forEach(transaction -> {
                printer.accept(transaction);
                next = transaction.next();
            });
            held = null;
        }
    }
}
