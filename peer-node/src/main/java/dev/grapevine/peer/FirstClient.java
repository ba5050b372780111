package dev.grapevine.peer;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;

/** Reports that applications have begun to send proposals to the gateway. Other peers never call these methods. */
final class FirstClient implements ServerInterceptor {
    private static final Set<String> METHODS = Set.of(
            GatewayGrpc.getEndorseMethod().getFullMethodName(),
            GatewayGrpc.getEvaluateMethod().getFullMethodName());

    private final Runnable listener;
    private volatile boolean hasCome;

    /** @param listener may run more than once, and must not block */
    FirstClient(Runnable listener) {
        this.listener = listener;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!hasCome && METHODS.contains(call.getMethodDescriptor().getFullMethodName())) {
            hasCome = true;
            listener.run();
        }
        return next.startCall(call, headers);
    }
}
