package dev.grapevine.node.server;

import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_COMM_CONN_CLOSED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_COMM_CONN_OPENED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_STREAM_MESSAGES_RECEIVED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_STREAM_MESSAGES_SENT;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_STREAM_REQUESTS_COMPLETED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_STREAM_REQUESTS_RECEIVED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_STREAM_REQUEST_DURATION;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_UNARY_REQUESTS_COMPLETED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_UNARY_REQUESTS_RECEIVED;
import static dev.grapevine.proto.metrics.GrpcMetrics.GRPC_SERVER_UNARY_REQUEST_DURATION;

import com.google.common.base.CaseFormat;
import dev.grapevine.proto.Meters;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reports a server's calls and connections as Fabric's {@code grpc_*} metrics. Calls of unknown methods are not counted, as in Fabric. */
final class ServerMetrics extends ServerStreamTracer.Factory {
    private static final ServerStreamTracer UNCOUNTED = new ServerStreamTracer() {};
    private static final double NANOS = 1e9;

    private final Meters meters;
    private final Map<String, MethodDescriptor<?, ?>> served = new HashMap<>();
    /** A method gets its series at its first call. */
    private final Map<String, Method> called = new ConcurrentHashMap<>();

    ServerMetrics(List<ServerServiceDefinition> services, Meters meters) {
        this.meters = meters;
        services.forEach(service -> service.getServiceDescriptor()
                .getMethods()
                .forEach(method -> served.put(method.getFullMethodName(), method)));
    }

    void addTo(ServerBuilder<?> server) {
        Meters.Counter opened = GRPC_COMM_CONN_OPENED.in(meters);
        Meters.Counter closed = GRPC_COMM_CONN_CLOSED.in(meters);
        server.addStreamTracerFactory(this).addTransportFilter(new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes attributes) {
                opened.increment();
                return attributes;
            }

            @Override
            public void transportTerminated(@Nullable Attributes attributes) {
                // A connection that never became ready has no attributes.
                if (attributes != null) {
                    closed.increment();
                }
            }
        });
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
        MethodDescriptor<?, ?> descriptor = served.get(fullMethodName);
        return descriptor == null
                ? UNCOUNTED
                : called.computeIfAbsent(fullMethodName, name -> new Method(descriptor))
                        .begin();
    }

    /** The name that Go's gRPC gives a status code. */
    private static String label(Status.Code code) {
        return switch (code) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            default -> CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, code.name());
        };
    }

    private record Outcome(Meters.Counter count, Meters.Histogram duration) {}

    /** The series of one method. */
    private final class Method {
        private final boolean unary;
        private final String service;
        private final String name;
        private final Meters.Counter calls;
        private final Meters.Counter messagesIn;
        private final Meters.Counter messagesOut;
        private final Map<Status.Code, Outcome> outcomes = new ConcurrentHashMap<>();

        Method(MethodDescriptor<?, ?> descriptor) {
            unary = descriptor.getType() == MethodDescriptor.MethodType.UNARY;
            service = String.valueOf(descriptor.getServiceName()).replace('.', '_');
            name = String.valueOf(descriptor.getBareMethodName());
            Meters ofMessages = unary ? Meters.NONE : meters;
            calls = (unary ? GRPC_SERVER_UNARY_REQUESTS_RECEIVED : GRPC_SERVER_STREAM_REQUESTS_RECEIVED)
                    .in(meters, service, name);
            messagesIn = GRPC_SERVER_STREAM_MESSAGES_RECEIVED.in(ofMessages, service, name);
            messagesOut = GRPC_SERVER_STREAM_MESSAGES_SENT.in(ofMessages, service, name);
        }

        ServerStreamTracer begin() {
            calls.increment();
            long start = System.nanoTime();
            return new ServerStreamTracer() {
                @Override
                public void inboundMessage(int number) {
                    messagesIn.increment();
                }

                @Override
                public void outboundMessage(int number) {
                    messagesOut.increment();
                }

                @Override
                public void streamClosed(Status status) {
                    Outcome outcome = outcomes.computeIfAbsent(status.getCode(), Method.this::outcome);
                    outcome.duration().observe((System.nanoTime() - start) / NANOS);
                    outcome.count().increment();
                }
            };
        }

        private Outcome outcome(Status.Code code) {
            // A Go peer ends a Deliver stream whose client has left with a plain error, which gRPC reports as Unknown.
            // Here such a stream ends as CANCELLED, or as UNAVAILABLE if the client's process has exited.
            boolean abandoned = (code == Status.Code.CANCELLED || code == Status.Code.UNAVAILABLE)
                    && service.equals("protos_Deliver");
            String status = label(abandoned ? Status.Code.UNKNOWN : code);
            var count = unary ? GRPC_SERVER_UNARY_REQUESTS_COMPLETED : GRPC_SERVER_STREAM_REQUESTS_COMPLETED;
            var duration = unary ? GRPC_SERVER_UNARY_REQUEST_DURATION : GRPC_SERVER_STREAM_REQUEST_DURATION;
            return new Outcome(count.in(meters, service, name, status), duration.in(meters, service, name, status));
        }
    }
}
