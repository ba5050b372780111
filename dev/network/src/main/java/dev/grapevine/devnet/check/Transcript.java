package dev.grapevine.devnet.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * The messages of one finished call of a contract.
 *
 * @param stream the stream to the process that ran the call
 * @param call the peer's first message
 * @param result the contract's last message
 */
record Transcript(
        String contract,
        ChaincodeStream stream,
        ChaincodeMessage call,
        List<Exchange> exchanges,
        ChaincodeMessage result) {
    /** A request of a contract, and the peer's response. */
    record Exchange(String contract, ChaincodeMessage request, ChaincodeMessage response) {
        /** Returns what the request has read or written, which is nothing if the peer has refused it. */
        List<StateAccess> accesses() {
            return response.getType() == ChaincodeMessage.Type.RESPONSE
                    ? StateAccess.of(contract, request, response.getPayload())
                    : List.of();
        }
    }

    static boolean isResult(ChaincodeMessage message) {
        return message.getType() == ChaincodeMessage.Type.COMPLETED || message.getType() == ChaincodeMessage.Type.ERROR;
    }

    /** Returns the response in a contract's last message. An error of the shim counts as a failure of the contract. */
    static Response response(ChaincodeMessage result) {
        Response.Builder failure = Response.newBuilder().setStatus(Status.INTERNAL_SERVER_ERROR_VALUE);
        try {
            return result.getType() == ChaincodeMessage.Type.COMPLETED
                    ? Response.parseFrom(result.getPayload())
                    : failure.setMessage(result.getPayload().toStringUtf8()).build();
        } catch (InvalidProtocolBufferException malformed) {
            return failure.build();
        }
    }

    static boolean isSuccess(Response response) {
        return response.getStatus() < Status.BAD_REQUEST_VALUE;
    }

    /** Returns the same call as part of another transaction, whose ID also replaces this one's in keys, values and the result. */
    Transcript withAnotherId() {
        return new Transcript(
                contract,
                stream,
                renamed(call),
                exchanges.stream()
                        .map(each -> new Exchange(contract, renamed(each.request()), renamed(each.response())))
                        .toList(),
                renamed(result));
    }

    /** The IDs have the same length, so an encoded payload stays well-formed. */
    private ChaincodeMessage renamed(ChaincodeMessage message) {
        String id = new StringBuilder(call.getTxid()).reverse().toString();
        String payload =
                message.getPayload().toString(StandardCharsets.ISO_8859_1).replace(call.getTxid(), id);
        return message.toBuilder()
                .setTxid(id)
                .setPayload(ByteString.copyFrom(payload, StandardCharsets.ISO_8859_1))
                .build();
    }

    List<StateAccess> accesses() {
        return exchanges.stream().flatMap(each -> each.accesses().stream()).toList();
    }
}
