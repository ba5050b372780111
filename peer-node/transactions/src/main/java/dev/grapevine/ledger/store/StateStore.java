package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.WorldState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All that follows from the blocks of a channel. One thread commits; any thread may read the committed state. */
public interface StateStore extends WorldState, AutoCloseable {
    /** How far the blocks have been worked in. */
    Savepoint savepoint();

    /** Whether any committed block holds a transaction with this id, valid or not. */
    boolean hasTransaction(ByteString id);

    /** Whether the key history is enabled and has no gap. */
    default boolean hasHistory() {
        return true;
    }

    /** Returns the last transaction that wrote or deleted a public key, or null if the history has none. This needs {@link #hasHistory}. */
    @Nullable
    Height lastWrite(Space space, ByteString key);

    /** Hashed keys whose time is over with this block, unless they have been written since. */
    List<Expiry> expiring(long block);

    /** Works in the next block: all of it or, after a crash, nothing. */
    void commit(ValidatedBlock block);

    /** Puts a part of a snapshot into a store without blocks. The part counts for nothing before {@link #finishLoading}. */
    void load(SnapshotPart part);

    /** Ends the loading of a snapshot: from here on the store is as if the blocks before had been committed. */
    void finishLoading(Savepoint last);

    StoreView view();

    @Override
    void close();
}
