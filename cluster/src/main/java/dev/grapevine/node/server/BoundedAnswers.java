package dev.grapevine.node.server;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/** Reads the answers of other nodes, of which some may lie: one with more fields than its size needs ends the call. */
public final class BoundedAnswers {
    private BoundedAnswers() {}

    /** The same method with bounded answers. */
    public static <Q, A> MethodDescriptor<Q, A> of(MethodDescriptor<Q, A> method) {
        if (!(method.getResponseMarshaller() instanceof PrototypeMarshaller<A> usual)) {
            throw new IllegalArgumentException(method.getFullMethodName() + " answers with no protobuf messages");
        }
        return method.toBuilder(method.getRequestMarshaller(), new Bounded<>(usual))
                .build();
    }

    private record Bounded<A>(PrototypeMarshaller<A> usual) implements Marshaller<A> {
        @Override
        public InputStream stream(A answer) {
            return usual.stream(answer);
        }

        @Override
        public A parse(InputStream stream) {
            try {
                return BoundedRequests.parse(stream, usual.getMessagePrototype());
            } catch (IOException e) {
                throw Status.INTERNAL
                        .withDescription("its response is malformed: " + e.getMessage())
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }
}
