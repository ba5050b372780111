package dev.grapevine.gossipservice;

import static dev.grapevine.crypto.wire.GoProtobuf.parse;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;

/** Reads the public values that a peer stores for a valid transaction, also where no honest endorser would write its write set. */
final class WriteSetReader {
    private static final int VALUE = 1;
    private static final int METADATA = 2;
    private static final int METADATA_REMOVAL = 4;
    private static final int DELETION = 8;
    private static final ByteString HASH_OF_NOTHING = Sha256.of(ByteString.EMPTY);

    /** Fabric adds up the marks of a repeated key in one byte, so two values in one transaction count as a change of metadata. */
    private record Change(int marks, ByteString value) {
        Change then(Change next) {
            return new Change((marks + next.marks) & 0xff, next.value.isEmpty() ? value : next.value);
        }

        boolean isDeletion() {
            return (marks & DELETION) != 0;
        }

        boolean setsValue() {
            return !value.isEmpty()
                    && (marks <= VALUE || ((marks & VALUE) != 0 && (marks & (METADATA | METADATA_REMOVAL)) != 0));
        }
    }

    private final Map<ByteString, Change> changes = new TreeMap<>(ByteString.unsignedLexicographicalComparator());

    private WriteSetReader() {}

    static List<PublicWrite> read(ByteString envelope) throws InvalidProtocolBufferException {
        Map<String, WriteSetReader> byChaincode = new TreeMap<>();
        for (NsReadWriteSet part : parse(
                        TxReadWriteSet.getDefaultInstance(), action(envelope).getResults())
                .getNsRwsetList()) {
            byChaincode
                    .computeIfAbsent(part.getNamespace(), absent -> new WriteSetReader())
                    .add(part);
        }
        List<PublicWrite> writes = new ArrayList<>();
        byChaincode.forEach((chaincode, reader) -> reader.changes.forEach((key, change) -> {
            if (change.isDeletion()) {
                writes.add(new PublicWrite(chaincode, key, Optional.empty()));
            } else if (change.setsValue()) {
                writes.add(new PublicWrite(chaincode, key, Optional.of(change.value())));
            }
        }));
        return List.copyOf(writes);
    }

    /** Returns the outcome of the chaincode's invocation, which is empty for a configuration. */
    static ChaincodeAction action(ByteString envelope) throws InvalidProtocolBufferException {
        Payload payload = parse(
                Payload.getDefaultInstance(),
                parse(Envelope.getDefaultInstance(), envelope).getPayload());
        ChannelHeader header =
                parse(ChannelHeader.getDefaultInstance(), payload.getHeader().getChannelHeader());
        if (header.getType() != HeaderType.ENDORSER_TRANSACTION_VALUE) {
            return ChaincodeAction.getDefaultInstance();
        }
        Transaction transaction = parse(Transaction.getDefaultInstance(), payload.getData());
        if (transaction.getActionsCount() == 0) {
            throw new InvalidProtocolBufferException("the transaction has no action");
        }
        ChaincodeActionPayload action = parse(
                ChaincodeActionPayload.getDefaultInstance(),
                transaction.getActions(0).getPayload());
        ProposalResponsePayload response = parse(
                ProposalResponsePayload.getDefaultInstance(), action.getAction().getProposalResponsePayload());
        return parse(ChaincodeAction.getDefaultInstance(), response.getExtension());
    }

    private void add(NsReadWriteSet part) throws InvalidProtocolBufferException {
        KVRWSet keys = parse(KVRWSet.getDefaultInstance(), part.getRwset());
        keys.getWritesList().forEach(write -> addValue(write.getKeyBytes(), write.getValue(), write.getIsDelete()));
        keys.getMetadataWritesList().forEach(write -> addMetadata(write.getKeyBytes(), write.getEntriesCount()));
        for (CollectionHashedReadWriteSet collection : part.getCollectionHashedRwsetList()) {
            // Fabric stores the hashes of a collection without a name as public keys and values.
            if (collection.getCollectionName().isEmpty()) {
                HashedRWSet hashes = parse(HashedRWSet.getDefaultInstance(), collection.getHashedRwset());
                hashes.getHashedWritesList()
                        .forEach(write -> addValue(
                                write.getKeyHash(),
                                write.getValueHash(),
                                write.getIsDelete() || write.getValueHash().equals(HASH_OF_NOTHING)));
                hashes.getMetadataWritesList()
                        .forEach(write -> addMetadata(write.getKeyHash(), write.getEntriesCount()));
            }
        }
    }

    private void addValue(ByteString key, ByteString value, boolean isDeletion) {
        Change change =
                isDeletion || value.isEmpty() ? new Change(DELETION, ByteString.EMPTY) : new Change(VALUE, value);
        changes.merge(key, change, Change::then);
    }

    private void addMetadata(ByteString key, int entries) {
        changes.merge(key, new Change(entries == 0 ? METADATA_REMOVAL : METADATA, ByteString.EMPTY), Change::then);
    }
}
