package dev.grapevine.node.server;

import com.google.protobuf.Message;
import dev.grapevine.comm.grpc.FrameMarshaller;
import dev.grapevine.proto.BoundedParser;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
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
 * Reads the requests of a service as what they are: bytes of somebody who has proven nothing yet. What is too large for its type,
 * or does not parse, is taken for an empty request, which every service refuses; an exception would only fill the log.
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
        return ServerMethodDefinition.create(
                descriptor.toBuilder(new Bounded<>(usual), descriptor.getResponseMarshaller())
                        .build(),
                method.getServerCallHandler());
    }

    /** @param empty of the kind that it should be */
    @SuppressWarnings("unchecked") // a message parses to one of its kind
    static <M> M parse(InputStream stream, M empty) throws IOException {
        return (M) BoundedParser.parse(FrameMarshaller.read(stream), (Message) empty);
    }

    private record Bounded<Q>(PrototypeMarshaller<Q> usual) implements Marshaller<Q> {
        @Override
        public InputStream stream(Q request) {
            return usual.stream(request);
        }

        @Override
        public Q parse(InputStream stream) {
            Q empty = usual.getMessagePrototype();
            int most = LARGE.contains(empty.getClass()) ? Integer.MAX_VALUE : MAX_BYTES;
            try {
                return stream.available() > most ? empty : BoundedRequests.parse(stream, empty);
            } catch (IOException e) {
                return empty;
            }
        }
    }
}
