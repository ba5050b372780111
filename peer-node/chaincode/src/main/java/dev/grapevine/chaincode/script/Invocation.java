package dev.grapevine.chaincode.script;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * A call of a scripted chaincode. A script makes one request at a time. Its result has the payload of the peer's response,
 * or fails with the text of the peer's error.
 */
public record Invocation(ScriptedShim shim, ChaincodeMessage call) {
    /** This collection name stands for the public state. */
    public static final String PUBLIC = "";

    private static final int OK = 200;

    public static Response success(ByteString payload) {
        return Response.newBuilder().setStatus(OK).setPayload(payload).build();
    }

    /** Parses a part of a peer's message. */
    public static <T> T parse(ByteString bytes, Parser<T> parser) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the peer has sent a malformed message", e);
        }
    }

    /** Returns an argument as text. Argument 0 is the function. */
    public String argument(int index) {
        return parse(call.getPayload(), ChaincodeInput.parser()).getArgs(index).toStringUtf8();
    }

    /** Sets the transaction's chaincode event. */
    public void emit(String name) {
        shim.emit(call, ChaincodeEvent.newBuilder().setEventName(name).build());
    }

    public CompletableFuture<ByteString> get(String key) {
        return request(ChaincodeMessage.Type.GET_STATE, GetState.newBuilder().setKey(key));
    }

    public CompletableFuture<ByteString> put(String collection, String key, ByteString value) {
        return request(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder().setCollection(collection).setKey(key).setValue(value));
    }

    /** Sends any message, even one that the protocol does not allow. */
    public CompletableFuture<ByteString> request(ChaincodeMessage.Type type, MessageLite.Builder payload) {
        return shim.request(call, type, payload.build());
    }
}
