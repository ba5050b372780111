package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.PastWrite;
import dev.grapevine.ledger.simulator.PrivateCursor;
import dev.grapevine.ledger.simulator.RangeScan;
import java.util.Iterator;
import org.hyperledger.fabric.protos.ledger.queryresult.KV;
import org.hyperledger.fabric.protos.ledger.queryresult.KeyModification;
import org.jspecify.annotations.Nullable;

/** Results in the forms that chaincodes get. */
final class QueryResults {
    private QueryResults() {}

    private static ByteString keyAndValue(ByteString namespace, ByteString key, ByteString value) {
        return KV.newBuilder()
                .setNamespaceBytes(namespace)
                .setKeyBytes(key)
                .setValue(value)
                .build()
                .toByteString();
    }

    static OpenQuery.Results of(RangeScan range, ByteString namespace, MemoryAccount memory) {
        return new OpenQuery.Results() {
            @Override
            public @Nullable ByteString next() {
                if (!range.next()) {
                    return null;
                }
                // The simulator keeps the key for the read set.
                long unused = memory.charge(range.key().size());
                return keyAndValue(namespace, range.key(), range.value());
            }

            @Override
            public void close() {
                range.close();
            }
        };
    }

    static OpenQuery.Results of(PrivateCursor keys, ByteString namespace) {
        return new OpenQuery.Results() {
            @Override
            public @Nullable ByteString next() {
                return keys.next() ? keyAndValue(namespace, keys.key(), keys.value()) : null;
            }

            @Override
            public void close() {
                keys.close();
            }
        };
    }

    static OpenQuery.Results of(Iterator<PastWrite> changes) {
        return new OpenQuery.Results() {
            @Override
            public @Nullable ByteString next() {
                if (!changes.hasNext()) {
                    return null;
                }
                PastWrite change = changes.next();
                return KeyModification.newBuilder()
                        .setTxId(change.transactionId())
                        .setValue(change.value())
                        .setTimestamp(change.timestamp())
                        .setIsDelete(change.isDeletion())
                        .build()
                        .toByteString();
            }

            @Override
            public void close() {
                // Nothing is held.
            }
        };
    }
}
