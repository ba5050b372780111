package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.StateEntry;
import java.io.IOException;

/** A store as it was at one moment, in the order in which Fabric's snapshots hold it. Commits go on meanwhile. Close it. */
public interface StoreView extends AutoCloseable {
    /** Receives the records one after the other. */
    @FunctionalInterface
    interface Visitor<T> {
        void visit(T next) throws IOException;
    }

    /**
     * A key of the world state.
     *
     * @param space the {@linkplain dev.grapevine.ledger.state.Space#qualifiedName qualified name} of its space
     */
    record StateRecord(ByteString space, ByteString key, StateEntry entry) {}

    /**
     * The collections of a chaincode as they were defined once.
     *
     * @param key the record's key in Fabric's snapshots
     * @param definition a serialised protos.CollectionConfigPackage
     */
    record CollectionsRecord(ByteString key, ByteString definition) {}

    Savepoint savepoint();

    /** Tells the whole world state, by the qualified names of spaces and by keys. */
    void entries(Visitor<StateRecord> visitor) throws IOException;

    /** Tells all transaction ids but the empty one, the short ones first. */
    void transactionIds(Visitor<ByteString> visitor) throws IOException;

    /** Tells every definition of collections there has been, by their keys. */
    void collections(Visitor<CollectionsRecord> visitor) throws IOException;

    @Override
    void close();
}
