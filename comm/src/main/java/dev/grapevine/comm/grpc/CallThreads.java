package dev.grapevine.comm.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import java.util.concurrent.Executor;

/** The result of the deprecated {@code NodeResources.callThreads}, which serves all calls on the same threads. */
public record CallThreads(Executor services) implements ServerCallExecutorSupplier {
    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        return services;
    }
}
