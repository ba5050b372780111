package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.StateEntry;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys of one chaincode or one collection at one moment, as a query reads them. Keys and values are plain, and values are as written. */
public interface Documents {
    /** The library that turns the values into documents. */
    JsonLibrary library();

    /** The declared indexes, whether or not they are built. */
    List<IndexDefinition> indexes();

    /** The documents of a span in the order of an index; empty if the index is not built yet. Close it. */
    Optional<KeyCursor> walk(IndexDefinition index, Span span);

    /** All documents, in any order. Close it. */
    KeyCursor all();

    /** The entry of a key; null if there is none. */
    @Nullable
    StateEntry get(ByteString key);

    /** Is asked before a value is parsed; throws a {@link ReadRefusedException} if it is too large for that. */
    default void admit(ByteString value) {
        // Values that are in memory already need no room.
    }

    /** Is asked during the work on one document; throws a {@link ReadRefusedException} once nobody waits for the query. */
    default void requireWanted() {
        // The query can still be left between two documents.
    }

    /** Is asked before a result is served; throws a {@link ReadRefusedException} if its key has been purged since the moment. */
    default void requireNotPurged(KeyedEntry result) {
        // Public keys are never purged.
    }

    /** Is told how a query was executed, once it is closed. */
    default void executed(QueryExecution execution) {
        // Only metrics depend on it.
    }
}
