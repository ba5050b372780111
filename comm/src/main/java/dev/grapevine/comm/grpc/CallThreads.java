package dev.grapevine.comm.grpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Decides where a call is served: gossip on Netty's threads, other services on their own.
 *
 * <p>The start of a unary call only asks for the request. It stays on Netty's thread, which spares two thread switches, unless the services
 * have more tasks than threads: then the request is not asked for yet, and flow control keeps it off the heap.
 *
 * @param hasRoom whether {@code services} would begin a task within moments
 */
public record CallThreads(Executor services, BooleanSupplier hasRoom) implements ServerCallExecutorSupplier {
    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (GossipMethods.SERVICE.equals(method.getServiceName())) {
            return Runnable::run;
        }
        InboundCall request = InboundCall.of(call, headers);
        Executor threads = request == null ? services : task -> request.execute(task, services);
        if (method.getType() != MethodDescriptor.MethodType.UNARY || !hasRoom.getAsBoolean()) {
            return threads;
        }
        AtomicBoolean started = new AtomicBoolean();
        return task -> {
            if (started.getAndSet(true)) {
                threads.execute(task);
            } else {
                task.run();
            }
        };
    }
}
