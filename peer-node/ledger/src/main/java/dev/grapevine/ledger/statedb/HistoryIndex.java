package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.store.ValidatedBlock.HistoryEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Decides whether a channel's key history is written and served. Every batch that omits or removes changes also records the gap, and a history
 * with a gap is never served. {@link HistoryUpkeep} fills the gap.
 */
final class HistoryIndex {
    /** The number of the first block whose changes may be missing. The row does not exist while the history is complete. */
    private static final byte[] GAP = "history-gap".getBytes(StandardCharsets.UTF_8);

    /** No key of the history begins with this byte. */
    static final byte[] END = {-1};

    private final BlockStore chain;
    private final HistoryMode mode;

    HistoryIndex(BlockStore chain, HistoryMode mode) {
        this.chain = chain;
        this.mode = mode;
    }

    BlockStore chain() {
        return chain;
    }

    HistoryMode mode() {
        return mode;
    }

    boolean isEnabled() {
        return mode == HistoryMode.ENABLED;
    }

    Optional<Long> gap() {
        return chain.get(Table.NOTES, GAP).map(Keys::number);
    }

    boolean isComplete() {
        return isEnabled() && gap().isEmpty();
    }

    /** Adds the changes of a block, or records that they are missing. */
    void add(RocksTables open, WriteBatch batch, long block, List<ByteString> ids, List<HistoryEntry> changes)
            throws RocksDBException {
        if (isEnabled()) {
            // A rebuild also commits archived blocks, into which the history must not point.
            KeyHistory.add(
                    open, batch, block, ids, changes, block < chain.base().height());
        } else if (!changes.isEmpty()) {
            widenGap(open, batch, block);
        }
    }

    /** Records that changes are missing from a block on. */
    void widenGap(RocksTables open, WriteBatch batch, long block) throws RocksDBException {
        if (gap().filter(first -> first <= block).isEmpty()) {
            moveGap(open, batch, block);
        }
    }

    static void moveGap(RocksTables open, WriteBatch batch, long block) throws RocksDBException {
        batch.put(open.of(Table.NOTES), GAP, Keys.number(block));
    }

    static void closeGap(RocksTables open, WriteBatch batch) throws RocksDBException {
        batch.delete(open.of(Table.NOTES), GAP);
    }

    /**
     * Returns if a snapshot has the whole history.
     *
     * @throws EndorsementException with Fabric's message if the history is disabled, which a chaincode may handle
     * @throws ReadRefusedException if the history has a gap or begins at a snapshot, which fails the proposal
     */
    void require(StateSnapshot snapshot, Space space) {
        if (!isEnabled()) {
            throw new EndorsementException("history database is not enabled");
        }
        Optional<Long> gap = snapshot.get(Table.NOTES, GAP).map(Keys::number);
        if (gap.isPresent()) {
            throw new NoStateException("this peer's key history is incomplete from block " + gap.get()
                    + " on, because it was disabled; "
                    + (isFillable(gap.get()) ? "try again later" : "ask another peer"));
        }
        chain.conditions().require(Operation.HISTORY, space.namespace().toStringUtf8());
    }

    /** Whether the ledger still has the blocks of a gap. */
    boolean isFillable(long gap) {
        return gap >= chain.base().height();
    }
}
