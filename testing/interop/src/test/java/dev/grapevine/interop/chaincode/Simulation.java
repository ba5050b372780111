package dev.grapevine.interop.chaincode;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.PutState;
import org.jspecify.annotations.Nullable;

/** One call of the chaincode by one peer, which reads and writes the state on its behalf. */
final class Simulation {
    private static final long PATIENCE_SECONDS = 30;

    private final ChaincodeMessage call;
    private final Consumer<ChaincodeMessage> peer;
    private final BlockingQueue<ChaincodeMessage> answers = new ArrayBlockingQueue<>(1);
    private @Nullable ChaincodeEvent event;

    Simulation(ChaincodeMessage call, Consumer<ChaincodeMessage> peer) {
        this.call = call;
        this.peer = peer;
    }

    /** The function's name, then what it is given. */
    List<String> arguments() throws InvalidProtocolBufferException {
        return ChaincodeInput.parseFrom(call.getPayload()).getArgsList().stream()
                .map(ByteString::toStringUtf8)
                .toList();
    }

    /** The data that the client gave for this call alone, which no transaction contains; empty if it gave nothing. */
    ByteString transientValue(String name) throws InvalidProtocolBufferException {
        Proposal proposal = Proposal.parseFrom(call.getProposal().getProposalBytes());
        return ChaincodeProposalPayload.parseFrom(proposal.getPayload())
                .getTransientMapOrDefault(name, ByteString.EMPTY);
    }

    /** A value of the state, or of a private collection where one is named; empty if there is none. */
    ByteString get(String collection, String key) {
        return ask(
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setCollection(collection).setKey(key).build());
    }

    /** Writes a value as {@link #get} reads it. */
    void put(String collection, String key, ByteString value) {
        ask(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder()
                        .setCollection(collection)
                        .setKey(key)
                        .setValue(value)
                        .build());
    }

    void purge(String collection, String key) {
        ask(
                ChaincodeMessage.Type.PURGE_PRIVATE_DATA,
                DelState.newBuilder().setCollection(collection).setKey(key).build());
    }

    /** Has applications told, once the transaction is committed as valid. */
    void event(String name, ByteString payload) {
        event = ChaincodeEvent.newBuilder()
                .setEventName(name)
                .setPayload(payload)
                .build();
    }

    /** Sends a request and returns the payload of the response; throws the text of an error. */
    ByteString ask(ChaincodeMessage.Type type, MessageLite request) {
        peer.accept(message(type, request).build());
        try {
            ChaincodeMessage answer = answers.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (answer == null) {
                throw new IllegalStateException("the peer does not answer " + type);
            }
            if (answer.getType() == ChaincodeMessage.Type.ERROR) {
                throw new IllegalStateException(answer.getPayload().toStringUtf8());
            }
            return answer.getPayload();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the chaincode ends", e);
        }
    }

    /** Takes the peer's answer to what was asked last. */
    void answered(ChaincodeMessage answer) {
        answers.add(answer);
    }

    /** Tells the peer what the call came to. */
    void complete(MessageLite response) {
        ChaincodeMessage.Builder message = message(ChaincodeMessage.Type.COMPLETED, response);
        if (event != null) {
            message.setChaincodeEvent(event);
        }
        peer.accept(message.build());
    }

    private ChaincodeMessage.Builder message(ChaincodeMessage.Type type, MessageLite payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload.toByteString())
                .setTxid(call.getTxid())
                .setChannelId(call.getChannelId());
    }
}
