package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.interop.lab.FabricNetwork;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;

/**
 * How a mutant is put together. Peers of both kinds are given those that are still invocations of this load's chaincodes, and those
 * that cannot be read. What is odd in other ways has its own tests in the ledger, by the rules themselves.
 */
enum TransactionParts {
    USUAL,
    ILLEGIBLE,
    ODD;

    private static final int DEGREE = 50;

    /**
     * Whether a part that should be a message is something else. Fabric v2.5 takes that for an empty message and v3 for none; both
     * take it into their verdicts.
     */
    private static boolean isAmbiguous(Message message) {
        return message.getUnknownFields().asMap().keySet().stream()
                        .map(message.getDescriptorForType()::findFieldByNumber)
                        .anyMatch(field -> field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                || message.getAllFields().values().stream()
                        .flatMap(value -> value instanceof List<?> all ? all.stream() : Stream.of(value))
                        .anyMatch(value -> value instanceof Message inner && isAmbiguous(inner));
    }

    /** Refuses what a Go peer refuses, too. */
    @SuppressWarnings("unchecked")
    private static <T extends Message> T parse(ByteString bytes, T kind) throws InvalidProtocolBufferException {
        if (Fields.read(MessageType.of(kind.getDescriptorForType()), bytes) == null) {
            throw new InvalidProtocolBufferException("malformed");
        }
        return (T) kind.getParserForType().parseFrom(bytes);
    }

    static TransactionParts of(Envelope envelope) {
        Payload payload;
        try {
            payload = parse(envelope.getPayload(), Payload.getDefaultInstance());
        } catch (InvalidProtocolBufferException e) {
            return ILLEGIBLE;
        }
        return !isAmbiguous(payload) && payload.hasHeader() && isHeaderUsual(payload) ? ofData(payload) : ODD;
    }

    private static boolean isHeaderUsual(Payload payload) {
        try {
            ChannelHeader header = ChannelHeader.parseFrom(payload.getHeader().getChannelHeader());
            return header.getType() != HeaderType.CONFIG_VALUE
                    && header.getChannelId().equals(FabricNetwork.CHANNEL)
                    && !isAmbiguous(ChaincodeHeaderExtension.parseFrom(header.getExtension()));
        } catch (InvalidProtocolBufferException e) {
            return true;
        }
    }

    private static TransactionParts ofData(Payload payload) {
        ChaincodeAction answer;
        try {
            Transaction transaction = parse(payload.getData(), Transaction.getDefaultInstance());
            if (transaction.getActionsCount() == 0) {
                return ODD;
            }
            ChaincodeActionPayload action =
                    parse(transaction.getActions(0).getPayload(), ChaincodeActionPayload.getDefaultInstance());
            if (isAmbiguous(action) || !action.hasAction()) {
                return ODD;
            }
            ProposalResponsePayload response = parse(
                    action.getAction().getProposalResponsePayload(), ProposalResponsePayload.getDefaultInstance());
            answer = parse(response.getExtension(), ChaincodeAction.getDefaultInstance());
        } catch (InvalidProtocolBufferException e) {
            return ILLEGIBLE;
        }
        return !isAmbiguous(answer) && areUsual(answer.getResults()) ? USUAL : ODD;
    }

    /** Of several chaincodes with a fault each, the one called and those written to, Go peers report one by chance. */
    private static boolean areUsual(ByteString results) {
        try {
            List<NsReadWriteSet> namespaces = TxReadWriteSet.parseFrom(results).getNsRwsetList();
            return namespaces.isEmpty()
                    || (namespaces.size() == 1
                            && RandomTransactions.CHAINCODES.contains(
                                    namespaces.get(0).getNamespace())
                            && isUsual(namespaces.get(0)));
        } catch (InvalidProtocolBufferException e) {
            return true;
        }
    }

    private static boolean isUsual(NsReadWriteSet namespace) throws InvalidProtocolBufferException {
        KVRWSet keys = KVRWSet.parseFrom(namespace.getRwset());
        boolean usual = !isAmbiguous(keys)
                && keys.getMetadataWritesCount() == 0
                && keys.getWritesList().stream().map(KVWrite::getKey).distinct().count() == keys.getWritesCount()
                && keys.getRangeQueriesInfoList().stream().allMatch(TransactionParts::isUsual);
        for (CollectionHashedReadWriteSet collection : namespace.getCollectionHashedRwsetList()) {
            HashedRWSet hashes = HashedRWSet.parseFrom(collection.getHashedRwset());
            boolean known = Definitions.COLLECTIONS.contains(collection.getCollectionName());
            usual &= !isAmbiguous(hashes)
                    && hashes.getMetadataWritesCount() == 0
                    && hashes.getHashedWritesList().stream()
                                    .map(KVWriteHash::getKeyHash)
                                    .distinct()
                                    .count()
                            == hashes.getHashedWritesCount()
                    && (known || hashes.getHashedWritesCount() == 0);
        }
        return usual
                && namespace.getCollectionHashedRwsetList().stream()
                                .map(CollectionHashedReadWriteSet::getCollectionName)
                                .distinct()
                                .count()
                        == namespace.getCollectionHashedRwsetCount();
    }

    private static boolean isUsual(RangeQueryInfo query) {
        return query.getRawReads().getKvReadsList().stream().allMatch(KVRead::hasVersion)
                && (!query.hasReadsMerkleHashes()
                        || query.getReadsMerkleHashes().getMaxDegree() == DEGREE);
    }
}
