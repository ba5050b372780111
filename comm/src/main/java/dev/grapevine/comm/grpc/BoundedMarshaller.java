package dev.grapevine.comm.grpc;

import com.google.protobuf.Message;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import dev.grapevine.proto.BoundedParser;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the protobuf messages of a sender that may lie. A message with more fields than its size can justify ends the call.
 *
 * @param noun what an error calls the message
 */
public record BoundedMarshaller<M>(Marshaller<M> usual, String noun) implements Marshaller<M> {
    /** Returns the same method with bounded responses. */
    public static <Q, A> MethodDescriptor<Q, A> forResponses(MethodDescriptor<Q, A> method) {
        Marshaller<A> responses = new BoundedMarshaller<>(method.getResponseMarshaller(), "response");
        return method.toBuilder(method.getRequestMarshaller(), responses).build();
    }

    /** Parses a message of the same type as {@code empty}. */
    @SuppressWarnings("unchecked") // a message parses to one of its kind
    public static <M> M parse(InputStream stream, M empty) throws IOException {
        return (M) BoundedParser.parse(FrameMarshaller.read(stream), (Message) empty);
    }

    @Override
    public InputStream stream(M message) {
        return usual.stream(message);
    }

    @Override
    public M parse(InputStream stream) {
        try {
            return parse(stream, ((PrototypeMarshaller<M>) usual).getMessagePrototype());
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("its " + noun + " is malformed: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }
}
