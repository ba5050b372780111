package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.store.StoreView.CollectionsRecord;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import java.util.List;

/** A part of a snapshot on its way into an empty store. Each is small enough to be held in memory. */
public record SnapshotPart(
        List<StateRecord> entries,
        List<ByteString> transactionIds,
        List<CollectionsRecord> collections,
        List<Expiry> expiries) {}
