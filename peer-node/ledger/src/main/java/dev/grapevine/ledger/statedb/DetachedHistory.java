package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.OperationRefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The changes that {@link KeyHistory} would look up in some blocks, as rows that keep the history whole once these blocks are pruned. While the
 * history is disabled, nothing is copied, and the first such change begins a gap.
 */
public final class DetachedHistory {
    private final RocksStateStore state;
    private final Object build;
    private final Map<ByteString, byte[]> rows = new HashMap<>();
    private final boolean copies;

    /** No changes are copied from this block on. */
    private long gap;

    public DetachedHistory(RocksStateStore state) {
        this.state = state;
        this.build = state.build();
        this.copies = state.history().isEnabled();
        this.gap = copies ? Long.MAX_VALUE : state.history().gap().orElse(Long.MAX_VALUE);
    }

    /** Adds the changes of a block that is in the state and carries its validation codes. */
    public void add(Block block) {
        ByteString codes = block.getMetadata().getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
        for (int index = 0; index < codes.size() && block.getHeader().getNumber() < gap; index++) {
            if (codes.byteAt(index) == TxValidationCode.VALID_VALUE) {
                add(block.getData().getData(index), new Height(block.getHeader().getNumber(), index));
            }
        }
    }

    private void add(ByteString transaction, Height place) {
        for (ReadWriteSet.Namespace namespace : TransactionParser.changes(transaction)
                .map(ReadWriteSet::namespaces)
                .orElse(List.of())) {
            for (KeyAccess.Write write : namespace.publicKeys().writes()) {
                byte[] key = StateKeys.history(namespace.publicKeys().space(), write.key(), place);
                if (state.chain()
                        .get(Table.HISTORY, key)
                        .filter(row -> row.length == 0)
                        .isPresent()) {
                    if (!copies) {
                        gap = place.block();
                        return;
                    }
                    // If a transaction writes a key twice, the first write counts.
                    rows.putIfAbsent(
                            ByteString.copyFrom(key),
                            KeyHistory.row(
                                    TransactionParser.id(transaction), TransactionParser.time(transaction), write));
                }
            }
        }
    }

    /** The size of the rows. */
    public long bytes() {
        return rows.values().stream().mapToLong(row -> row.length).sum();
    }

    /**
     * Adds the rows to the batch that removes the blocks. The caller holds the commit lock.
     *
     * @throws IllegalStateException if the history was rebuilt or reopened while it was read
     */
    @SuppressWarnings("ReferenceEquality")
    public void put(RocksTables open, WriteBatch batch) throws RocksDBException {
        if (build != state.build()) {
            throw new OperationRefusedException("the ledger was rebuilt or reopened during the pruning; try again");
        }
        if (gap != Long.MAX_VALUE) {
            state.history().widenGap(open, batch, gap);
        }
        for (var row : rows.entrySet()) {
            batch.put(open.of(Table.HISTORY), row.getKey().toByteArray(), row.getValue());
        }
    }
}
