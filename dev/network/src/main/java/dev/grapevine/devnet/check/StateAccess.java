package dev.grapevine.devnet.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.reason.ClientText;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.GetStateMultiple;
import org.hyperledger.fabric.protos.peer.GetStateMultipleResult;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.PutStateMetadata;
import org.hyperledger.fabric.protos.peer.StateMetadata;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;

/**
 * One read, write or query of a contract.
 *
 * @param collection empty for the public state
 * @param key empty for a query
 * @param value what was written or read; empty for a deletion or a missing key
 */
record StateAccess(Operation operation, String contract, String collection, ByteString key, ByteString value) {
    enum Operation {
        READ,
        READ_HASH,
        READ_POLICY,
        RANGE_QUERY,
        RICH_QUERY,
        WRITE,
        WRITE_POLICY
    }

    /** Decodes a request with the payload of its response. A malformed request, a history query and a call access nothing. */
    static List<StateAccess> of(String contract, ChaincodeMessage request, ByteString response) {
        try {
            return new Decoder(contract).decode(request.getType(), request.getPayload(), response);
        } catch (InvalidProtocolBufferException malformed) {
            return List.of();
        }
    }

    boolean isWrite() {
        return operation == Operation.WRITE || operation == Operation.WRITE_POLICY;
    }

    /** Every peer of the channel has the hashes, so a hash is not private. */
    boolean isPrivate() {
        return !collection.isEmpty() && operation != Operation.READ_HASH;
    }

    /** Names the key within a sentence. Different keys get different texts. */
    String subject() {
        return (operation == Operation.WRITE_POLICY || operation == Operation.READ_POLICY ? "the policy of " : "")
                + "the key " + ClientText.quoted(key)
                + (collection.isEmpty()
                        ? ""
                        : " in collection " + ClientText.name(ByteString.copyFromUtf8(collection)));
    }

    private record Decoder(String contract) {
        List<StateAccess> decode(ChaincodeMessage.Type type, ByteString request, ByteString response)
                throws InvalidProtocolBufferException {
            return switch (type) {
                case GET_STATE -> read(Operation.READ, request, response);
                case GET_PRIVATE_DATA_HASH -> read(Operation.READ_HASH, request, response);
                // GetStateMetadata has the same fields as GetState.
                case GET_STATE_METADATA -> read(Operation.READ_POLICY, request, response);
                case GET_STATE_MULTIPLE -> readAll(GetStateMultiple.parseFrom(request), response);
                case GET_STATE_BY_RANGE ->
                    query(
                            Operation.RANGE_QUERY,
                            GetStateByRange.parseFrom(request).getCollection());
                case GET_QUERY_RESULT ->
                    query(
                            Operation.RICH_QUERY,
                            GetQueryResult.parseFrom(request).getCollection());
                case PUT_STATE -> {
                    PutState put = PutState.parseFrom(request);
                    yield List.of(write(put.getCollection(), put.getKeyBytes(), put.getValue()));
                }
                case DEL_STATE, PURGE_PRIVATE_DATA -> {
                    DelState delete = DelState.parseFrom(request);
                    yield List.of(write(delete.getCollection(), delete.getKeyBytes(), ByteString.EMPTY));
                }
                case PUT_STATE_METADATA -> {
                    PutStateMetadata put = PutStateMetadata.parseFrom(request);
                    yield List.of(writePolicy(put.getCollection(), put.getKeyBytes(), put.getMetadata()));
                }
                case WRITE_BATCH_STATE ->
                    WriteBatchState.parseFrom(request).getRecList().stream()
                            .map(this::batched)
                            .toList();
                default -> List.of();
            };
        }

        private List<StateAccess> read(Operation operation, ByteString request, ByteString response)
                throws InvalidProtocolBufferException {
            GetState get = GetState.parseFrom(request);
            return List.of(new StateAccess(operation, contract, get.getCollection(), get.getKeyBytes(), response));
        }

        private List<StateAccess> readAll(GetStateMultiple get, ByteString response)
                throws InvalidProtocolBufferException {
            List<ByteString> values = GetStateMultipleResult.parseFrom(response).getValuesList();
            return IntStream.range(0, Math.min(get.getKeysCount(), values.size()))
                    .mapToObj(i -> new StateAccess(
                            Operation.READ, contract, get.getCollection(), get.getKeysBytes(i), values.get(i)))
                    .toList();
        }

        private List<StateAccess> query(Operation operation, String collection) {
            return List.of(new StateAccess(operation, contract, collection, ByteString.EMPTY, ByteString.EMPTY));
        }

        private StateAccess batched(WriteRecord next) {
            return next.getType() == WriteRecord.Type.PUT_STATE_METADATA
                    ? writePolicy(next.getCollection(), next.getKeyBytes(), next.getMetadata())
                    : write(next.getCollection(), next.getKeyBytes(), next.getValue());
        }

        private StateAccess write(String collection, ByteString key, ByteString value) {
            return new StateAccess(Operation.WRITE, contract, collection, key, value);
        }

        private StateAccess writePolicy(String collection, ByteString key, StateMetadata policy) {
            return new StateAccess(Operation.WRITE_POLICY, contract, collection, key, policy.getValue());
        }
    }
}
