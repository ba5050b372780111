package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The ledger after one block: every read of a simulation is answered from one snapshot of the database. */
final class RocksMoment implements LedgerMoment {
    private final RocksStateStore store;
    private final StateSnapshot snapshot;
    private final StateRevision revision;
    private final SnapshotReaders readers;

    /** @param snapshot is closed with this moment */
    RocksMoment(RocksStateStore store, StateSnapshot snapshot, StateRevision revision, SnapshotReaders readers) {
        this.store = store;
        this.snapshot = snapshot;
        this.revision = revision;
        this.readers = readers;
    }

    @Override
    public long height() {
        return snapshot.height();
    }

    @Override
    public Optional<DocumentState> documents() {
        return readers.documents();
    }

    @Override
    public ReadTurns turns() {
        return snapshot.turns();
    }

    @Override
    public Object revision() {
        return revision;
    }

    @Override
    public @Nullable StateEntry get(Space space, ByteString key) {
        return snapshot.entry(space, key).orElse(null);
    }

    @Override
    public @Nullable Height version(Space space, ByteString key) {
        return snapshot.entry(space, key).map(StateEntry::version).orElse(null);
    }

    /** Also true for a chaincode that has begun to use metadata after this moment, which does no harm. */
    @Override
    public boolean hasMetadata(ByteString namespace) {
        return store.hasMetadata(namespace);
    }

    @Override
    public KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
        return snapshot.scan(namespace, start, end);
    }

    @Override
    public @Nullable StateEntry privateValue(Space collection, ByteString key) {
        return readers.privateValues().get(collection, key);
    }

    @Override
    public KeyCursor scanPrivate(Space collection, ByteString start, ByteString end) {
        return readers.privateValues().scan(collection, start, end);
    }

    @Override
    public Iterator<KeyModification> history(ByteString chaincode, ByteString key) {
        return new KeyHistory(store.history(), snapshot, Space.ofPublic(chaincode), key);
    }

    @Override
    public Iterator<KeyModification> history(ByteString chaincode, ByteString key, Height newest) {
        return new KeyHistory(store.history(), snapshot, Space.ofPublic(chaincode), key).from(newest);
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
