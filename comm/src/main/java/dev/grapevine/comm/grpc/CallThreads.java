package dev.grapevine.comm.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.Executor;

/**
 * Decides where a call is served: gossip on Netty's threads, other services on {@code services}. A call with a single request asks for it while
 * still on Netty's thread. Its service would ask only from its own thread, which costs two more changes of thread.
 */
record CallThreads(Executor services) implements ServerCallExecutorSupplier, ServerInterceptor {
    /** As gRPC's stubs do: the second request is asked for only to refuse it. */
    private static final int ASKED_FOR = 2;

    void install(ServerBuilder<?> server) {
        server.directExecutor().callExecutor(this).intercept(this);
    }

    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        if (asksEarly(call)) {
            call.request(ASKED_FOR);
        }
        return isGossip(call) ? Runnable::run : services;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(asksEarly(call) ? new Asked<>(call) : call, headers);
    }

    private static boolean asksEarly(ServerCall<?, ?> call) {
        return !isGossip(call) && call.getMethodDescriptor().getType().clientSendsOneMessage();
    }

    private static boolean isGossip(ServerCall<?, ?> call) {
        return GossipMethods.SERVICE.equals(call.getMethodDescriptor().getServiceName());
    }

    private static final class Asked<Q, A> extends SimpleForwardingServerCall<Q, A> {
        Asked(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void request(int messages) {
            // The request has been asked for when the call began.
        }
    }
}
