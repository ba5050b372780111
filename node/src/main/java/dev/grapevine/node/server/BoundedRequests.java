package dev.grapevine.node.server;

import com.google.protobuf.Message;
import dev.grapevine.comm.grpc.BoundedMarshaller;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * Reads the requests of a service as what they are: bytes of somebody who has proven nothing yet. A unary request that is too large for its type gets a status
 * that says so. Any other that is too large or does not parse is taken for an empty request, which every service refuses; an exception would only fill the log.
 */
public final class BoundedRequests {
    /** Of any request but those that carry the arguments of a chaincode, or a whole configuration block. */
    public static final int MAX_BYTES = 1 << 20;

    private static final Set<Class<?>> LARGE =
            Set.of(SignedProposal.class, EvaluateRequest.class, EndorseRequest.class, SubmitRequest.class);

    private BoundedRequests() {}

    public static ServerServiceDefinition of(ServerServiceDefinition service) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        service.getMethods().forEach(method -> methods.add(bounded(method)));
        ServiceDescriptor.Builder descriptor =
                ServiceDescriptor.newBuilder(service.getServiceDescriptor().getName());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(definition::addMethod);
        return definition.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> bounded(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> descriptor = method.getMethodDescriptor();
        if (!(descriptor.getRequestMarshaller() instanceof PrototypeMarshaller<Q> usual)) {
            throw new IllegalArgumentException(descriptor.getFullMethodName() + " takes no protobuf messages");
        }
        Bounded<Q> bounded = Bounded.of(usual);
        ServerCallHandler<Q, A> service = method.getServerCallHandler();
        return ServerMethodDefinition.create(
                descriptor.toBuilder(bounded, descriptor.getResponseMarshaller())
                        .build(),
                descriptor.getType().clientSendsOneMessage()
                        ? (call, headers) -> refusing(bounded.tooLarge(), call, service.startCall(call, headers))
                        : service);
    }

    private static <Q> ServerCall.Listener<Q> refusing(
            Q tooLarge, ServerCall<Q, ?> call, ServerCall.Listener<Q> service) {
        return new SimpleForwardingServerCallListener<>(service) {
            private boolean refused;

            @Override
            @SuppressWarnings("ReferenceEquality") // it equals every empty request
            public void onMessage(Q request) {
                refused = request == tooLarge;
                super.onMessage(request);
            }

            @Override
            public void onHalfClose() {
                if (refused) {
                    call.close(
                            Status.RESOURCE_EXHAUSTED.withDescription("the request is too large: the limit of /"
                                    + call.getMethodDescriptor().getFullMethodName() + " is " + MAX_BYTES + " bytes"),
                            new Metadata());
                } else {
                    super.onHalfClose();
                }
            }
        };
    }

    /** @param tooLarge an empty request that is told from others by its identity */
    private record Bounded<Q>(PrototypeMarshaller<Q> usual, Q tooLarge) implements Marshaller<Q> {
        @SuppressWarnings("unchecked") // a builder makes messages of its kind
        static <Q> Bounded<Q> of(PrototypeMarshaller<Q> usual) {
            return new Bounded<>(usual, (Q)
                    ((Message) usual.getMessagePrototype()).newBuilderForType().build());
        }

        @Override
        public InputStream stream(Q request) {
            return usual.stream(request);
        }

        @Override
        public Q parse(InputStream stream) {
            Q empty = usual.getMessagePrototype();
            int most = LARGE.contains(empty.getClass()) ? Integer.MAX_VALUE : MAX_BYTES;
            try {
                return stream.available() > most ? tooLarge : BoundedMarshaller.parse(stream, empty);
            } catch (IOException e) {
                return empty;
            }
        }
    }
}
