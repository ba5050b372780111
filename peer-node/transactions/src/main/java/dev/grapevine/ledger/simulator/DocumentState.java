package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;

/** What a {@link LedgerMoment} offers in the place of CouchDB. One thread at a time. */
public interface DocumentState {
    /**
     * The keys of a chaincode or a collection, for a query.
     *
     * @throws RetryLaterException if values of the collection are being pulled
     */
    Documents in(Space space);

    /**
     * The value that a Go peer returns for a read by key: the normal form, or the bytes as written if they come from its cache.
     *
     * @param key the plain key, also in a collection
     * @param entry the key's entry with its plain value
     */
    ByteString readByKey(Space space, ByteString key, StateEntry entry);

    /** The library of the release that the peer follows now. */
    JsonLibrary library();

    /** Fabric's {@code internalQueryLimit}. */
    int batchSize();

    /** The channel's indexes. They do not belong to the moment: a declaration counts for every later query. */
    IndexCatalog catalog();
}
