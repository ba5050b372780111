package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.ledger.state.Height;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;

/**
 * A transaction's write to a collection.
 *
 * @param plain the key and the value, if the peer has them and the write is no purge
 * @param read the transaction's read of the same key
 */
record PrivateWrite(
        String chaincode, String collection, KVWriteHash hashed, Optional<KVWrite> plain, Optional<KVReadHash> read) {
    /** Lists a transaction's private writes, and throws an {@link InvalidProtocolBufferException} if they are malformed. */
    static List<PrivateWrite> allOf(CommittedTransaction transaction, ChannelLedger ledger) throws IOException {
        List<PrivateWrite> writes = new ArrayList<>();
        for (NsReadWriteSet namespace :
                TransactionReader.readWriteSet(transaction.envelope()).getNsRwsetList()) {
            for (CollectionHashedReadWriteSet each : namespace.getCollectionHashedRwsetList()) {
                String chaincode = namespace.getNamespace();
                String collection = each.getCollectionName();
                HashedRWSet hashes = HashedRWSet.parseFrom(each.getHashedRwset());
                Map<ByteString, KVWrite> known = stored(ledger, transaction.place(), chaincode, collection);
                Map<ByteString, KVReadHash> reads = new HashMap<>();
                hashes.getHashedReadsList().forEach(read -> reads.put(read.getKeyHash(), read));
                for (KVWriteHash hashed : hashes.getHashedWritesList()) {
                    Optional<KVWrite> plain =
                            Optional.ofNullable(hashed.getIsPurge() ? null : known.get(hashed.getKeyHash()));
                    writes.add(new PrivateWrite(
                            chaincode, collection, hashed, plain, Optional.ofNullable(reads.get(hashed.getKeyHash()))));
                }
            }
        }
        return writes;
    }

    /** Returns the write of this key by another transaction, if the peer has it. */
    Optional<KVWrite> at(Height place, ChannelLedger ledger) throws IOException {
        return Optional.ofNullable(stored(ledger, place, chaincode, collection).get(hashed.getKeyHash()));
    }

    /** Says why a write has no value to show. */
    String absence() {
        if (hashed.getIsPurge()) {
            return "purged";
        }
        return hashed.getIsDelete() ? "deleted" : "this peer lacks the value";
    }

    private static Map<ByteString, KVWrite> stored(
            ChannelLedger ledger, Height place, String chaincode, String collection) throws IOException {
        Map<ByteString, KVWrite> byHash = new HashMap<>();
        KVRWSet.parseFrom(await(ledger.privateWriteSet(place, chaincode, collection))
                        .orElse(ByteString.EMPTY))
                .getWritesList()
                .forEach(write -> byHash.put(Sha256.of(write.getKeyBytes()), write));
        return byHash;
    }
}
