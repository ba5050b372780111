package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tells a dead connection from a quiet one. A running gRPC server responds to this call at once, if only to say that it does not know the
 * method. Unlike HTTP/2 pings, calls are not limited by Go servers.
 */
public final class HealthCheck {
    public static final String METHOD_NAME = "grpc.health.v1.Health/Check";

    private static final MethodDescriptor<ByteString, ByteString> METHOD =
            MethodDescriptor.<ByteString, ByteString>newBuilder(FrameMarshaller.INSTANCE, FrameMarshaller.INSTANCE)
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName(METHOD_NAME)
                    .build();
    private static final int MAX_RESPONSE_BYTES = 1024;

    private HealthCheck() {}

    /** Sends the call, outside any client's context. {@code ended} gets its status on a network thread. */
    public static void send(Channel channel, Duration timeout, Consumer<Status> ended) {
        call(METHOD, channel, timeout, ended);
    }

    /**
     * Calls a method that the given service lacks, for checks that are repeated without end. An orderer logs every call of a method that it has, and
     * since v3 it has the health service. A proxy that routes by service passes the call to the server of that service.
     */
    public static void sendUnlogged(Channel channel, String service, Duration timeout, Consumer<Status> ended) {
        String name = MethodDescriptor.generateFullMethodName(service, "SignOfLife");
        call(METHOD.toBuilder().setFullMethodName(name).build(), channel, timeout, ended);
    }

    /** Whether a call has reached the server. A proxy responds with {@code UNAVAILABLE} while its server is down. */
    public static boolean isResponse(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> false;
            default -> true;
        };
    }

    private static void call(
            MethodDescriptor<ByteString, ByteString> method,
            Channel channel,
            Duration timeout,
            Consumer<Status> ended) {
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .withExecutor(Runnable::run)
                .withMaxInboundMessageSize(MAX_RESPONSE_BYTES);
        Context.ROOT.run(() -> {
            ClientCall<ByteString, ByteString> call = channel.newCall(method, options);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            ended.accept(status);
                        }
                    },
                    new Metadata());
            call.request(1);
            call.sendMessage(ByteString.EMPTY);
            call.halfClose();
        });
    }
}
