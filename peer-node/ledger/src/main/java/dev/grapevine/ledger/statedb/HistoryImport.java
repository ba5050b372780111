package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.TrustedBlocks;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock.HistoryEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Stores blocks whose writes are in the state already, with a Go peer's validation codes and the key history that follows from them. */
public record HistoryImport(BlockStore store) {
    /** Appends the next block. It is not durable before a sync. */
    public void append(Block block, ValidationResult go, HistoryMode mode) {
        long number = block.getHeader().getNumber();
        List<ByteString> ids = ids(block);
        List<HistoryEntry> history = writes(block, go.codes());
        // The snapshot has brought each ID without a position. The first transaction with an ID supplies it.
        IntPredicate isFirst = index -> go.codes().byteAt(index) != TxValidationCode.DUPLICATE_TXID_VALUE
                && store.positionOf(ids.get(index)).isEmpty();
        store.write(block, true, ids, isFirst, (open, batch) -> {
            new HistoryIndex(store, mode).add(open, batch, number, ids, history);
            batch.put(
                    open.of(Table.VERDICTS),
                    Keys.number(number),
                    new ValidationResult(go.codes(), go.commitHash(), true).toBytes());
            TrustedBlocks.add(open, batch, number);
        });
    }

    /** Whether the key history has every public write of a block's valid transactions. */
    public boolean hasHistoryOf(Block block, ByteString codes) {
        long number = block.getHeader().getNumber();
        return writes(block, codes).stream()
                .map(entry ->
                        StateKeys.history(entry.space(), entry.write().key(), new Height(number, entry.transaction())))
                .allMatch(row -> store.get(Table.HISTORY, row).isPresent());
    }

    static List<ByteString> ids(Block block) {
        return block.getData().getDataList().stream().map(TransactionParser::id).toList();
    }

    static List<HistoryEntry> writes(Block block, ByteString codes) {
        List<HistoryEntry> writes = new ArrayList<>();
        for (int index = 0; index < codes.size(); index++) {
            Invocation invocation = codes.byteAt(index) == TxValidationCode.VALID_VALUE
                    ? TransactionParser.parseValid(block.getData().getData(index))
                            .invocation()
                    : null;
            if (invocation != null) {
                for (ReadWriteSet.Namespace namespace : invocation.changes().namespaces()) {
                    for (KeyAccess.Write write : namespace.publicKeys().writes()) {
                        writes.add(new HistoryEntry(namespace.publicKeys().space(), write, index, invocation.time()));
                    }
                }
            }
        }
        return writes;
    }
}
