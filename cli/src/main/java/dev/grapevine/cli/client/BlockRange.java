package dev.grapevine.cli.client;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;

/** Reads a range of a peer's blocks through one Deliver stream. It checks only their numbers. */
public record BlockRange(ConnectionOptions node, String channel, long first, long last) {
    private static final Duration CAUSE_TIMEOUT = Duration.ofSeconds(10);

    /** Fails unless the peer's chain has these blocks. */
    public void requireIn(BlockchainInfo chain) {
        long oldest = PeerClient.firstBlock(chain);
        if (first < oldest) {
            throw new CommandFailure("the peer lacks the blocks before " + oldest
                    + ", because it has pruned them or has joined from a snapshot; ask another peer for those");
        }
        if (last >= chain.getHeight()) {
            throw new CommandFailure(
                    "the peer has no block " + last + " yet; its newest is " + (chain.getHeight() - 1));
        }
    }

    public void forEach(Consumer<Block> reader) {
        try (DeliveredChain chain = new DeliveredChain(() -> node.open(node.address()), channel, () -> false)) {
            for (long number = first; number <= last; number++) {
                reader.accept(read(chain, number));
            }
        }
    }

    /** Returns the block that a peer has sent for a number, unless it has another number. */
    public static Block numbered(long number, Block block) {
        if (block.getHeader().getNumber() != number) {
            throw new CommandFailure("the peer has sent block "
                    + Long.toUnsignedString(block.getHeader().getNumber()) + " in place of block " + number);
        }
        return block;
    }

    private Block read(DeliveredChain chain, long number) {
        try {
            return numbered(number, chain.readExisting(number));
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
