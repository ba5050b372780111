package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.StoreView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The world state of a channel, for readers on any thread. Each answer is of one moment; blocks are committed meanwhile. */
public final class ChannelState {
    private final RocksStateStore store;

    public ChannelState(RocksStateStore store) {
        this.store = store;
    }

    /** Up to which block it goes. It can be behind the chain, after an upgrade for example. */
    public Savepoint savepoint() {
        return store.savepoint();
    }

    /** As {@link LedgerMoment#revision}, of the state as it is now. */
    public Object revision() {
        return store.revision();
    }

    /** Looks up a key. */
    public Optional<StateEntry> get(Space space, ByteString key) {
        return Optional.ofNullable(store.get(space, key));
    }

    /**
     * Answers a question about the definitions of chaincodes, all of one moment.
     *
     * @param config the configuration in force
     */
    public <T> T ofDefinitions(ChannelConfig config, Function<Definitions, T> question) {
        return store.ofDefinitions(config, question);
    }

    /**
     * Consecutive public keys of a chaincode, in the order of their bytes.
     *
     * @param start where to begin
     * @param end where to stop, itself not included; empty for the last key
     * @param limit most keys that are wanted
     * @param maxBytes none is added once keys and values have so many bytes
     */
    public List<KeyedEntry> range(ByteString chaincode, ByteString start, ByteString end, int limit, long maxBytes) {
        try (KeyCursor cursor = store.scan(chaincode, start, end)) {
            return cursor.take(limit, maxBytes);
        }
    }

    /**
     * The changes that transactions have made to a public key, the newest first. Goes back to where the chain begins.
     *
     * @param limit most changes that are wanted
     * @param maxBytes none is added once values have so many bytes
     */
    public List<KeyModification> history(ByteString chaincode, ByteString key, int limit, long maxBytes) {
        return history(chaincode, key, new Height(-1, -1), limit, maxBytes);
    }

    /** The same from a position back, which is included. */
    public List<KeyModification> history(
            ByteString chaincode, ByteString key, Height newest, int limit, long maxBytes) {
        try (StateSnapshot snapshot = store.snapshot()) {
            return new KeyHistory(store.history(), snapshot, Space.ofPublic(chaincode), key)
                    .from(newest)
                    .take(limit, maxBytes);
        } catch (EndorsementException e) {
            throw new ReadRefusedException(e.text());
        }
    }

    /**
     * The current state, to simulate transactions on. Close it.
     *
     * @param readers gives the readers of private data and indexes
     */
    public LedgerMoment moment(Function<StateSnapshot, SnapshotReaders> readers) {
        return store.moment(readers);
    }

    /** Whether any block up to the {@link #savepoint} holds a transaction with this id, valid or not. */
    public boolean hasTransaction(ByteString id) {
        return store.hasTransaction(id);
    }

    /** Hard-links the whole database into a new directory between two commits, and returns the savepoint of that copy. */
    public Savepoint copyTo(Path copy) {
        return store.betweenCommits(() -> {
            store.chain().copyTo(copy);
            return store.savepoint();
        });
    }

    /** The current state, for a snapshot. Close it. */
    public StoreView view() {
        return store.view();
    }
}
