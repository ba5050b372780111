package dev.grapevine.ledger.commit;

import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.ExaminedBlock;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.state.Ledger;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A block on its way to the disk.
 *
 * @param arrival null if the block has not come through the channel's pipeline
 * @param examined the part of its validation that needs no state; null if nobody has begun with it
 * @param done told when the block is durable
 */
record Append(
        VerifiedBlock block,
        Ledger.@Nullable Arrival arrival,
        @Nullable CompletableFuture<ExaminedBlock> examined,
        Consumer<@Nullable Throwable> done) {
    int size() {
        return block.bytes().size();
    }

    ChainInfo tip() {
        return new ChainInfo(block.number() + 1, block.headerHash(), block.previousHash());
    }
}
