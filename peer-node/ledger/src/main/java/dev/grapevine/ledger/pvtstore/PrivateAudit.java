package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Compares stored private data with the hashes in the blocks. */
public record PrivateAudit(RocksStateStore state) {
    /**
     * Checks the write sets of a block's valid transactions, and those of their values that are still current. Returns the bytes read.
     *
     * @throws dev.grapevine.ledger.chain.LedgerException at the first difference
     */
    public long check(Block block) {
        long number = block.getHeader().getNumber();
        ByteString codes = block.getMetadata().getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
        List<HashedSet> sets = HashedSet.of(block, index -> codes.byteAt(index) == TxValidationCode.VALID_VALUE);
        if (sets.isEmpty()) {
            return 0;
        }
        try (StateSnapshot snapshot = state.snapshot()) {
            return number < snapshot.height()
                    ? sets.stream()
                            .mapToLong(set -> check(snapshot, set, set.in(number)))
                            .sum()
                    : 0;
        }
    }

    private long check(StateSnapshot snapshot, HashedSet hashed, SetId id) {
        Optional<ByteString> stored =
                snapshot.get(Table.PRIVATE_SETS, PrivateRows.set(id)).map(UnsafeByteOperations::unsafeWrap);
        if (stored.isEmpty() || snapshot.get(Table.NOTES, DeferredSets.row(id)).isPresent()) {
            return 0;
        }
        // A purge removes keys from a stored write set, so only the keys that it has are compared.
        PrivateSet set = stored.flatMap(PrivateSet::read).orElseThrow(() -> differs("write set", id));
        ExpectedSet whole = ExpectedSet.of(hashed.hashes());
        var keys = set.keyHashes();
        if (whole.without(key -> !keys.contains(key)).match(set.bytes()).isEmpty()) {
            throw differs("write set", id);
        }
        for (PrivateSet.Write write : set.writes()) {
            boolean isCurrent = snapshot.entry(id.collection(), write.keyHash())
                    .filter(entry ->
                            entry.version().equals(id.place()) && entry.value().equals(write.valueHash()))
                    .isPresent();
            if (isCurrent
                    && !write.value().isEmpty()
                    && snapshot.get(Table.PRIVATE_KEYS, StateKeys.entry(id.collection(), write.keyHash()))
                            .filter(row -> PrivateRows.valueOf(row).equals(write.value()))
                            .isEmpty()) {
                throw differs("value", id);
            }
        }
        return 2L * set.bytes().size();
    }

    private RuntimeException differs(String what, SetId id) {
        return state.chain()
                .damaged(
                        "a private " + what + " of transaction " + id.place() + " in collection " + id.collection()
                                + " does not match its hash",
                        null);
    }
}
