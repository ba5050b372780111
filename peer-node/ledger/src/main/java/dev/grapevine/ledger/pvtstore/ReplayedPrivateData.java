package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A temporary state that keeps the private data of all collections, to validate a chain outside of a node. One thread at a time. */
public final class ReplayedPrivateData implements AutoCloseable {
    private final PrivateTables tables;
    private final RocksStateStore store;

    /**
     * A change of the private state.
     *
     * @param key the plain key; empty if the key is gone or its value is missing
     * @param value empty in the same cases
     * @param exists whether the key exists afterwards
     */
    public record Change(Space collection, ByteString keyHash, ByteString key, ByteString value, boolean exists) {

        /** Without key and value. */
        @Override
        public String toString() {
            return "a change in " + collection;
        }
    }

    /** An empty state in a new temporary folder, which only its owner may read. */
    public ReplayedPrivateData(ChannelId channel) throws IOException {
        this.store = RocksStateStore.temporary(channel);
        this.tables = new PrivateTables(
                channel,
                store,
                new PrivateDataSettings(new MspId("replay"), Integer.MAX_VALUE),
                Meters.NONE,
                Instant::now,
                collection -> true);
        store.register(tables);
    }

    /** The state to commit blocks to. */
    public RocksStateStore store() {
        return store;
    }

    /** The private values of a snapshot of the state. Nobody pulls missing values here, so no read waits for one, and queries omit them. */
    public PrivateValues values(StateSnapshot snapshot) {
        return new StoredPrivateValues(tables, snapshot, /* state= */ null);
    }

    /** Takes a set of a committed block; false if the set does not match the hashes of a valid transaction. */
    public boolean offer(SetId set, ByteString bytes, ChannelConfig config) {
        CurrentState state = new CurrentState(store, config, null);
        PrivateIntake intake =
                new PrivateIntake(tables, () -> state, state::height, new MissingScan(tables, () -> state));
        return state.isCommitted(set.block())
                && intake.offer(set, List.of(bytes), ByteString.EMPTY) != Receipt.MISMATCH;
    }

    /** The changes that the last block has made to the private state, expiries included. */
    public List<Change> changes(ValidatedBlock block) {
        List<Change> changes = new ArrayList<>();
        block.updates().spaces().forEach((space, entries) -> {
            if (!space.isPublic()) {
                entries.keySet().forEach(keyHash -> changes.add(change(space, keyHash)));
            }
        });
        block.expired().forEach(expired -> changes.add(change(expired.space(), expired.key())));
        return changes;
    }

    private Change change(Space collection, ByteString keyHash) {
        StateEntry hash = store.get(collection, keyHash);
        byte[] row = tables.chain
                .get(Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash))
                .orElse(null);
        return row != null && PrivateRows.matches(row, hash)
                ? new Change(collection, keyHash, PrivateRows.keyOf(row), PrivateRows.valueOf(row), true)
                : new Change(collection, keyHash, ByteString.EMPTY, ByteString.EMPTY, hash != null);
    }

    /** Number of sets of valid transactions that nobody has offered and that have not expired. */
    public long missing() {
        return tables.counts.list().stream().mapToLong(MissingCount::sets).sum();
    }

    @Override
    public void close() {
        store.close();
    }
}
