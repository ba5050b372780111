package dev.grapevine.ledger.repair;

import dev.grapevine.crypto.config.ChannelConfig;
import java.io.IOException;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.Block;

/** Fetches the blocks that a damaged ledger has lost from other nodes. */
@FunctionalInterface
public interface BlockSupply {
    /** Calls nobody. */
    BlockSupply NONE = wanted -> {
        throw new IOException("this command calls no other node, but 'grapevine ledger repair' does");
    };

    /**
     * A block to fetch.
     *
     * @param newest the newest known configuration, which names the nodes to ask
     * @param signers the configuration whose orderers must have signed the block, unless it is the genesis block
     * @param fits whether a block belongs at this place of the hash chain
     */
    record Wanted(long number, ChannelConfig newest, ChannelConfig signers, Predicate<Block> fits) {}

    /**
     * Asks one node after another, until one sends a block that is signed and fits.
     *
     * @throws IOException if none does; the message has each node's answer
     */
    Block fetch(Wanted wanted) throws IOException;
}
