package dev.grapevine.chaincode.connection;

import dev.grapevine.comm.grpc.FrameMarshaller;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.memory.Account;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** Reads the messages of chaincodes. A message with more fields than its size can justify ends the call. */
public record ChaincodeMessages(MethodDescriptor.Marshaller<ChaincodeMessage> usual)
        implements MethodDescriptor.Marshaller<ChaincodeMessage> {
    /** Fabric's limit for a message, or less on a small heap, since gRPC holds a whole message before it can be charged. */
    public static int maxBytes() {
        return (int) Math.min(100 << 20, Account.CHAINCODE.quota().limit() / 2);
    }

    public static MethodDescriptor<ChaincodeMessage, ChaincodeMessage> bounded(
            MethodDescriptor<ChaincodeMessage, ChaincodeMessage> method) {
        ChaincodeMessages messages = new ChaincodeMessages(method.getRequestMarshaller());
        return method.toBuilder(messages, messages).build();
    }

    @Override
    public InputStream stream(ChaincodeMessage message) {
        return usual.stream(message);
    }

    @Override
    public ChaincodeMessage parse(InputStream stream) {
        try {
            return BoundedParser.parse(FrameMarshaller.read(stream), ChaincodeMessage.getDefaultInstance());
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("its message is malformed: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }
}
