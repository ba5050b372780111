package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.chaincode.conversation.PrivateAccess.Use;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.BoundedParser;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateMetadata;
import org.hyperledger.fabric.protos.peer.GetStateMultiple;
import org.hyperledger.fabric.protos.peer.GetStateMultipleResult;
import org.hyperledger.fabric.protos.peer.MetaDataKeys;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.PutStateMetadata;
import org.hyperledger.fabric.protos.peer.StateMetadata;
import org.hyperledger.fabric.protos.peer.StateMetadataResult;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.jspecify.annotations.Nullable;

/** Answers what a chaincode asks of the state in one transaction. */
final class StateRequests implements AutoCloseable {
    private static final String PURGING = "V2_5";

    private final Invocation invocation;
    private final Simulator simulator;
    private final ByteString namespace;
    private final PrivateAccess collections;
    private final StateQueries queries;
    private final ReadTurns turns;

    /** The charge for the objects of the last dense request. */
    private long denseBytes;

    /** @param ending whether the transaction is about to be ended from outside */
    StateRequests(Invocation invocation, LongQueries schedule, BooleanSupplier ending) {
        this.turns = invocation.simulator().moment().turns();
        this.invocation = invocation;
        this.simulator = invocation.simulator();
        this.namespace = ByteString.copyFromUtf8(invocation.chaincode());
        this.collections = new PrivateAccess(invocation);
        this.queries = new StateQueries(
                invocation,
                collections,
                schedule,
                () -> ending.getAsBoolean() || invocation.cancelled().getAsBoolean());
    }

    /** The error for a request that cannot be answered. */
    static ChaincodeMessage failure(ChaincodeMessage request, String cause) {
        return ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.ERROR)
                .setPayload(ByteString.copyFromUtf8(
                        request.getType() + " failed: transaction ID: " + request.getTxid() + ": " + cause))
                .setTxid(request.getTxid())
                .setChannelId(request.getChannelId())
                .build();
    }

    /** Parses the payload of a request that has no lists. */
    static <T extends Message> T parse(ByteString payload, T kind) {
        try {
            return BoundedParser.parse(payload, kind);
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    /** Parses the payload of a request that has a list. Requests are served in turn, so the charge for the previous one ends. */
    <T extends Message> T parseList(ByteString payload, T kind) {
        invocation.memory().refund(denseBytes);
        denseBytes = 0;
        try {
            return BoundedParser.parse(payload, kind, bytes -> {
                denseBytes = invocation.memory().charge(bytes);
                return true;
            });
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    private static EndorsementException malformed(InvalidProtocolBufferException cause) {
        return new EndorsementException("unmarshal failed: " + cause.getMessage());
    }

    /**
     * The payload of the answer.
     *
     * @throws EndorsementException if the chaincode may not have it; the transaction goes on all the same
     */
    ByteString answer(ChaincodeMessage.Type type, ByteString payload) {
        return switch (type) {
            case GET_STATE -> read(() -> get(parse(payload, GetState.getDefaultInstance())));
            case GET_STATE_MULTIPLE -> read(() -> get(parseList(payload, GetStateMultiple.getDefaultInstance())));
            case GET_PRIVATE_DATA_HASH -> hash(parse(payload, GetState.getDefaultInstance()));
            case GET_STATE_METADATA -> read(() -> metadata(parse(payload, GetStateMetadata.getDefaultInstance())));
            case PUT_STATE -> {
                PutState put = parse(payload, PutState.getDefaultInstance());
                yield put(put.getCollection(), put.getKeyBytes(), put.getValue());
            }
            case DEL_STATE -> {
                DelState delete = parse(payload, DelState.getDefaultInstance());
                yield put(delete.getCollection(), delete.getKeyBytes(), ByteString.EMPTY);
            }
            case PURGE_PRIVATE_DATA -> {
                DelState purge = parse(payload, DelState.getDefaultInstance());
                yield purge(purge.getCollection(), purge.getKeyBytes());
            }
            case PUT_STATE_METADATA -> {
                PutStateMetadata put = parse(payload, PutStateMetadata.getDefaultInstance());
                yield putMetadata(put.getCollection(), put.getKeyBytes(), put.getMetadata());
            }
            case WRITE_BATCH_STATE -> write(parseList(payload, WriteBatchState.getDefaultInstance()));
            default -> queries.answer(type, payload);
        };
    }

    /** Runs a read that is repeated if it has to wait for memory. */
    private ByteString read(Supplier<ByteString> request) {
        return turns.run(() -> false, request);
    }

    private ByteString get(GetState request) {
        return get(request.getCollection(), request.getKeyBytes());
    }

    private ByteString get(String collection, ByteString key) {
        return collection.isEmpty()
                ? simulator.get(namespace, key)
                : simulator.getPrivate(collections.permit(collection, Use.READ), key);
    }

    private ByteString get(GetStateMultiple request) {
        // A refused request leaves no reads behind.
        request.getKeysList().asByteStringList().forEach(simulator::requireStorable);
        GetStateMultipleResult.Builder values = GetStateMultipleResult.newBuilder();
        long charged = 0;
        long entries = 0;
        try {
            for (ByteString key : request.getKeysList().asByteStringList()) {
                ByteString value = get(request.getCollection(), key);
                // The entry in the read set stays charged, the value only while the answer is built.
                entries += invocation.memory().charge(0);
                charged += invocation.memory().charge(value.size());
                values.addValues(value);
            }
        } catch (RetryLaterException e) {
            // The next attempt charges for the same entries again.
            charged += entries;
            throw e;
        } finally {
            invocation.memory().refund(charged);
        }
        return values.build().toByteString();
    }

    private ByteString hash(GetState request) {
        StateEntry entry =
                simulator.readHash(collections.permit(request.getCollection(), Use.HASH), request.getKeyBytes());
        return entry == null ? ByteString.EMPTY : entry.value();
    }

    private ByteString metadata(GetStateMetadata request) {
        StateEntry entry = request.getCollection().isEmpty()
                ? simulator.read(namespace, request.getKeyBytes())
                : simulator.readHash(collections.permit(request.getCollection(), Use.READ), request.getKeyBytes());
        StateMetadataResult.Builder result = StateMetadataResult.newBuilder();
        for (KVMetadataEntry metadata : entries(entry)) {
            result.addEntries(
                    StateMetadata.newBuilder().setMetakey(metadata.getName()).setValue(metadata.getValue()));
        }
        return result.build().toByteString();
    }

    private static Iterable<KVMetadataEntry> entries(@Nullable StateEntry entry) {
        try {
            return entry == null
                    ? List.of()
                    : BoundedParser.parseTrusted(entry.metadata(), KVMetadataWrite.getDefaultInstance())
                            .getEntriesList();
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    private ByteString put(String collection, ByteString key, ByteString value) {
        if (collection.isEmpty()) {
            simulator.put(namespace, key, value);
        } else {
            simulator.putPrivate(collections.permit(collection, Use.WRITE), key, value);
        }
        return ByteString.EMPTY;
    }

    private ByteString purge(String collection, ByteString key) {
        if (!invocation.channel().application().capabilities().names().contains(PURGING)) {
            throw new EndorsementException(
                    "purge private data is not enabled, channel application capability of V2_5 or later is required");
        }
        if (collection.isEmpty()) {
            throw new EndorsementException("only applicable for private data");
        }
        simulator.purge(collections.permit(collection, Use.WRITE), key);
        return ByteString.EMPTY;
    }

    private ByteString putMetadata(String collection, ByteString key, StateMetadata metadata) {
        if (metadata.getMetakey().equals(MetaDataKeys.VALIDATION_PARAMETER.name())) {
            simulator.requireStorable(key);
            requirePolicy(key, metadata.getValue());
        }
        KVMetadataEntry entry = KVMetadataEntry.newBuilder()
                .setName(metadata.getMetakey())
                .setValue(metadata.getValue())
                .build();
        if (collection.isEmpty()) {
            simulator.putMetadata(namespace, key, entry);
        } else {
            Space space = collections.permit(collection, Use.WRITE);
            simulator.putPrivateMetadata(space, key, entry);
        }
        return ByteString.EMPTY;
    }

    /** Nobody could ever write or delete a key whose policy cannot be parsed. The error begins with Fabric's words. */
    private void requirePolicy(ByteString key, ByteString policy) {
        SignaturePolicyEnvelope kind = SignaturePolicyEnvelope.getDefaultInstance();
        try {
            // The first parser charges the memory, and the second has the rules of validation.
            BoundedParser.parse(policy, kind, bytes -> {
                denseBytes += invocation.memory().charge(bytes);
                return true;
            });
            GoProtobuf.parse(kind, policy);
        } catch (InvalidProtocolBufferException e) {
            String error = "invalid validation parameter for key [%s]: it is no serialised SignaturePolicyEnvelope";
            throw new EndorsementException(error.formatted(key.toStringUtf8()), error.formatted("…"));
        }
    }

    /** What came before a record that fails stays written. */
    private ByteString write(WriteBatchState batch) {
        for (WriteRecord next : batch.getRecList()) {
            long unused = invocation.memory().charge(0);
            switch (next.getType()) {
                case PUT_STATE -> put(next.getCollection(), next.getKeyBytes(), next.getValue());
                case DEL_STATE -> put(next.getCollection(), next.getKeyBytes(), ByteString.EMPTY);
                case PURGE_PRIVATE_DATA -> purge(next.getCollection(), next.getKeyBytes());
                case PUT_STATE_METADATA -> putMetadata(next.getCollection(), next.getKeyBytes(), next.getMetadata());
                default -> throw new EndorsementException("unknown operation type");
            }
        }
        return ByteString.EMPTY;
    }

    @Override
    public void close() {
        queries.close();
        turns.release();
    }
}
