package dev.grapevine.devnet.check;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.proto.Meters;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;

/** Creates the messages and streams of a contract's transaction. */
final class Messages {
    static final ChaincodeMessage CALL = of(ChaincodeMessage.Type.TRANSACTION, ByteString.EMPTY);
    static final ChaincodeMessage FAILURE = of(ChaincodeMessage.Type.ERROR, ByteString.copyFromUtf8("refused"));

    private Messages() {}

    static ChaincodeMessage of(ChaincodeMessage.Type type, ByteString payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload)
                .setChannelId("trade")
                .setTxid("tx")
                .build();
    }

    static ChaincodeMessage get(String key) {
        return get(ChaincodeMessage.Type.GET_STATE, "", key);
    }

    static ChaincodeMessage get(ChaincodeMessage.Type type, String collection, String key) {
        return of(
                type,
                GetState.newBuilder()
                        .setCollection(collection)
                        .setKey(key)
                        .build()
                        .toByteString());
    }

    static ChaincodeMessage put(String key, String value) {
        return put("", key, value);
    }

    static ChaincodeMessage put(String collection, String key, String value) {
        return of(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder()
                        .setCollection(collection)
                        .setKey(key)
                        .setValue(ByteString.copyFromUtf8(value))
                        .build()
                        .toByteString());
    }

    static ChaincodeMessage query(String text) {
        return of(
                ChaincodeMessage.Type.GET_QUERY_RESULT,
                GetQueryResult.newBuilder().setQuery(text).build().toByteString());
    }

    static ChaincodeMessage response(String value) {
        return of(ChaincodeMessage.Type.RESPONSE, ByteString.copyFromUtf8(value));
    }

    static ChaincodeMessage result(String value) {
        return of(
                ChaincodeMessage.Type.COMPLETED,
                Response.newBuilder()
                        .setStatus(200)
                        .setPayload(ByteString.copyFromUtf8(value))
                        .build()
                        .toByteString());
    }

    /** Returns the stream to a contract that answers each message of the transaction with the next one of a script. */
    static ChaincodeStream contract(List<ChaincodeMessage> received, ChaincodeMessage... script) {
        Queue<ChaincodeMessage> left = new ArrayDeque<>(List.of(script));
        AtomicReference<ChaincodeStream> stream = new AtomicReference<>();
        stream.set(new ChaincodeStream(
                new PackageId("assets:1"), StreamSettings.of(Protocol.V3, Meters.NONE), new ChaincodeStream.Wire() {
                    @Override
                    public void send(ChaincodeMessage message) {
                        if (!message.getTxid().isEmpty()) {
                            received.add(message);
                            Objects.requireNonNull(stream.get()).receive(left.remove());
                        }
                    }

                    @Override
                    public void close() {}
                }));
        ChaincodeStream registering = Objects.requireNonNull(stream.get());
        registering.receive(of(
                ChaincodeMessage.Type.REGISTER,
                ChaincodeID.newBuilder().setName("assets:1").build().toByteString()));
        return registering;
    }
}
