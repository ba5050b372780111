package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.Ropes;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.simulator.RangeScan;
import dev.grapevine.ledger.simulator.RichQuery;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.KeyCursor;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.ledger.queryresult.KV;
import org.jspecify.annotations.Nullable;

/** Results in the forms that chaincodes get. */
final class QueryResults {
    private QueryResults() {}

    private static ByteString keyAndValue(ByteString namespace, ByteString key, ByteString value) {
        return Ropes.of(KV.newBuilder()
                .setNamespaceBytes(namespace)
                .setKeyBytes(key)
                .setValue(value)
                .build());
    }

    static OpenQuery.Results of(RangeScan range, Simulator simulator, ByteString namespace, MemoryAccount memory) {
        return new OpenQuery.Results() {
            @Override
            public @Nullable ByteString next() {
                if (!range.next()) {
                    return null;
                }
                // The simulator may keep the key for the read set.
                long unused = memory.charge(range.key().size());
                ByteString result = keyAndValue(namespace, range.key(), simulator.rangeValue(range.value()));
                range.release();
                return result;
            }

            @Override
            public long heldBytes() {
                return range.heldBytes();
            }

            @Override
            public void close() {
                range.close();
            }
        };
    }

    static OpenQuery.Results of(RichQuery query, ByteString namespace, MemoryAccount memory) {
        return new OpenQuery.Results() {
            @Override
            public boolean search(BooleanSupplier timeIsUp) {
                return query.search(timeIsUp);
            }

            @Override
            public @Nullable ByteString next() {
                if (!query.next()) {
                    return null;
                }
                // The simulator keeps the key for the read set.
                long unused = memory.charge(query.key().size());
                ByteString result = keyAndValue(namespace, query.key(), query.value());
                query.release();
                return result;
            }

            @Override
            public long heldBytes() {
                return query.heldBytes();
            }

            @Override
            public void close() {
                query.close();
            }
        };
    }

    static OpenQuery.Results of(KeyCursor keys, Simulator simulator, ByteString namespace) {
        return new OpenQuery.Results() {
            @Override
            public @Nullable ByteString next() {
                ByteString result =
                        keys.next() ? keyAndValue(namespace, keys.key(), simulator.rangeValue(keys.value())) : null;
                keys.release();
                return result;
            }

            @Override
            public long heldBytes() {
                return keys.heldBytes();
            }

            @Override
            public void close() {
                keys.close();
            }
        };
    }

    private static ByteString message(KeyModification change) {
        return org.hyperledger.fabric.protos.ledger.queryresult.KeyModification.newBuilder()
                .setTxId(change.transactionId())
                .setValue(change.value())
                .setTimestamp(ClaimedTime.toMessage(change.timestamp()))
                .setIsDelete(change.isDeletion())
                .build()
                .toByteString();
    }

    static OpenQuery.Results of(Iterator<KeyModification> changes) {
        return new OpenQuery.Results() {
            @Override
            public @Nullable ByteString next() {
                return changes.hasNext() ? message(changes.next()) : null;
            }

            @Override
            public void close() {
                // Nothing is held.
            }
        };
    }
}
