package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.BoundedParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;

/**
 * Says in what the results of two endorsers differ. Other reads mean that one peer is behind the other; other writes, that the chaincode does
 * not do the same each time.
 */
final class ResultDifference {
    private final List<String> parts = new ArrayList<>();

    private ResultDifference() {}

    /** Words for the log. */
    static String between(ByteString one, ByteString other) {
        ResultDifference difference = new ResultDifference();
        try {
            difference.compare(action(one), action(other));
        } catch (InvalidProtocolBufferException e) {
            return "one does not parse: " + e.getMessage();
        }
        return difference.parts.isEmpty() ? "their encoding only" : String.join(", ", difference.parts);
    }

    /** The actions of a chaincode, out of a serialised protos.ProposalResponsePayload. */
    static ChaincodeAction action(ByteString result) throws InvalidProtocolBufferException {
        return BoundedParser.parse(
                BoundedParser.parse(result, ProposalResponsePayload.getDefaultInstance())
                        .getExtension(),
                ChaincodeAction.getDefaultInstance());
    }

    private void compare(ChaincodeAction one, ChaincodeAction other) throws InvalidProtocolBufferException {
        note("the response", one.getResponse(), other.getResponse());
        note("the event", one.getEvents(), other.getEvents());
        note("the chaincode's version", one.getChaincodeId(), other.getChaincodeId());
        Map<String, NsReadWriteSet> ours = chaincodes(one);
        Map<String, NsReadWriteSet> theirs = chaincodes(other);
        Set<String> all = new TreeSet<>(ours.keySet());
        all.addAll(theirs.keySet());
        for (String name : all) {
            compare(
                    name,
                    ours.getOrDefault(name, NsReadWriteSet.getDefaultInstance()),
                    theirs.getOrDefault(name, NsReadWriteSet.getDefaultInstance()));
        }
    }

    private static Map<String, NsReadWriteSet> chaincodes(ChaincodeAction action)
            throws InvalidProtocolBufferException {
        Map<String, NsReadWriteSet> byName = new TreeMap<>();
        BoundedParser.parse(action.getResults(), TxReadWriteSet.getDefaultInstance())
                .getNsRwsetList()
                .forEach(chaincode -> byName.put(chaincode.getNamespace(), chaincode));
        return byName;
    }

    private void compare(String name, NsReadWriteSet one, NsReadWriteSet other) throws InvalidProtocolBufferException {
        KVRWSet ours = BoundedParser.parse(one.getRwset(), KVRWSet.getDefaultInstance());
        KVRWSet theirs = BoundedParser.parse(other.getRwset(), KVRWSet.getDefaultInstance());
        note("the reads of " + name, ours.getReadsList(), theirs.getReadsList());
        note("the range queries of " + name, ours.getRangeQueriesInfoList(), theirs.getRangeQueriesInfoList());
        note("the writes of " + name, ours.getWritesList(), theirs.getWritesList());
        note(
                "the state-based endorsement policies of " + name,
                ours.getMetadataWritesList(),
                theirs.getMetadataWritesList());
        note("the private data of " + name, one.getCollectionHashedRwsetList(), other.getCollectionHashedRwsetList());
    }

    private void note(String part, Object one, Object other) {
        if (!one.equals(other)) {
            parts.add(part);
        }
    }
}
