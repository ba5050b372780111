package dev.grapevine.chaincode.connection;

import dev.grapevine.base.memory.Account;
import dev.grapevine.comm.grpc.BoundedMarshaller;
import io.grpc.MethodDescriptor;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** Reads the messages of chaincodes. A message with more fields than its size can justify ends the call. */
public final class ChaincodeMessages {
    private ChaincodeMessages() {}

    /** Fabric's limit for a message, or less on a small heap, since gRPC holds a whole message before it can be charged. */
    public static int maxBytes() {
        return (int) Math.min(100 << 20, Account.CHAINCODE.quota().limit() / 2);
    }

    public static MethodDescriptor<ChaincodeMessage, ChaincodeMessage> bounded(
            MethodDescriptor<ChaincodeMessage, ChaincodeMessage> method) {
        BoundedMarshaller<ChaincodeMessage> messages =
                new BoundedMarshaller<>(method.getRequestMarshaller(), "message");
        return method.toBuilder(messages, messages).build();
    }
}
