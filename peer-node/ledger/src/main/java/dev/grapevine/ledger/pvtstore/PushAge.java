package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.form.TransactionParser;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether pushed write sets that name purged keys have waited long enough for their transactions. The clock alone cannot tell, because a peer that is behind
 * has yet to see the blocks of the time that has passed. One object serves one pass over the transient store.
 *
 * <p>A period needs more than the peer's clock to end. The peer must have committed a block whose first transaction is
 * dated after the end of the period. Or it must have reached the endorser's height, and then have run for the whole
 * period without a new block.
 */
final class PushAge {
    private final PrivateTables tables;
    private final Duration patience;
    private final Instant now;
    private final long height;
    /** Whether the peer has run for the whole waiting time without a block, and knows of no block that it has yet to commit. */
    private final boolean isQuiet;

    private @Nullable Instant newestBlock;

    PushAge(PrivateTables tables, Duration patience) {
        this.tables = tables;
        this.patience = patience;
        this.now = tables.now();
        this.height = tables.state.savepoint().height();
        this.isQuiet = tables.quietSince.plus(patience).isBefore(now)
                && height >= Math.max(tables.chain.height(), tables.chain.preResetHeight());
    }

    /** A block from after the deadline ends the wait whatever height the sender has claimed, so a false height keeps nothing for long. */
    boolean isOver(TransientStore.Entry push) {
        Instant deadline = push.arrival().plus(patience);
        return deadline.isBefore(now)
                && ((isQuiet && Long.compareUnsigned(push.height(), height) <= 0) || deadline.isBefore(newestBlock()));
    }

    /** Blocks have no time of their own, so the timestamp of the first transaction stands for it. */
    private Instant newestBlock() {
        if (newestBlock == null) {
            newestBlock = tables.chain
                    .block(height - 1)
                    .flatMap(stored -> tables.chain.parse(height - 1, stored).getData().getDataList().stream()
                            .findFirst())
                    .map(TransactionParser::time)
                    .orElse(Instant.MIN);
        }
        return newestBlock;
    }
}
