package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.gossip.PvtDataPayload;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;

/** Converts between single sets and Fabric's message for all sets of a transaction. */
public final class TransactionSets {
    private TransactionSets() {}

    /** The sets of the transaction at a place. */
    public static Map<SetId, ByteString> split(Height place, TxPvtReadWriteSet transaction) {
        Map<SetId, ByteString> sets = new HashMap<>();
        for (NsPvtReadWriteSet chaincode : transaction.getNsPvtRwsetList()) {
            for (CollectionPvtReadWriteSet set : chaincode.getCollectionPvtRwsetList()) {
                sets.put(
                        new SetId(place, new Space(chaincode.getNamespaceBytes(), set.getCollectionNameBytes())),
                        set.getRwset());
            }
        }
        return sets;
    }

    /** The sets in the field {@code private_data} of a block's payload; entries that do not parse are left out. */
    public static Map<SetId, ByteString> attached(long block, List<ByteString> payloads) {
        Map<SetId, ByteString> sets = new HashMap<>();
        payloads.forEach(bytes -> sets.putAll(attached(block, bytes)));
        return sets;
    }

    private static Map<SetId, ByteString> attached(long block, ByteString bytes) {
        try {
            PvtDataPayload payload = PvtDataPayload.parseFrom(bytes);
            return split(
                    new Height(block, payload.getTxSeqInBlock()), TxPvtReadWriteSet.parseFrom(payload.getPayload()));
        } catch (InvalidProtocolBufferException e) {
            // The block is good all the same, and its sets are asked for.
            return Map.of();
        }
    }

    /** The sets of one block by the positions of their transactions. */
    public static SortedMap<Long, TxPvtReadWriteSet> join(SortedMap<SetId, ByteString> sets) {
        SortedMap<Long, TxPvtReadWriteSet.Builder> begun = new TreeMap<>();
        sets.forEach((id, set) -> {
            TxPvtReadWriteSet.Builder transaction =
                    begun.computeIfAbsent(id.place().transaction(), first -> TxPvtReadWriteSet.newBuilder());
            int last = transaction.getNsPvtRwsetCount() - 1;
            ByteString name = id.collection().namespace();
            NsPvtReadWriteSet.Builder chaincode = last >= 0
                            && transaction
                                    .getNsPvtRwsetOrBuilder(last)
                                    .getNamespaceBytes()
                                    .equals(name)
                    ? transaction.getNsPvtRwsetBuilder(last)
                    : transaction.addNsPvtRwsetBuilder().setNamespaceBytes(name);
            chaincode
                    .addCollectionPvtRwsetBuilder()
                    .setCollectionNameBytes(id.collection().collection())
                    .setRwset(set);
        });
        SortedMap<Long, TxPvtReadWriteSet> joined = new TreeMap<>();
        begun.forEach((position, transaction) -> joined.put(position, transaction.build()));
        return joined;
    }
}
