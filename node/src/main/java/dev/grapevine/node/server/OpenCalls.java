package dev.grapevine.node.server;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Counts the unary calls of clients that are in flight. Streams do not count, because they need never end. Safe from any thread. */
final class OpenCalls extends ServerStreamTracer.Factory {
    private static final ServerStreamTracer UNCOUNTED = new ServerStreamTracer() {};

    private final Set<String> methods;
    private final AtomicInteger open = new AtomicInteger();
    private volatile long lastEnd = System.nanoTime() - Duration.ofDays(1).toNanos();

    OpenCalls(List<ServerServiceDefinition> services) {
        methods = services.stream()
                .flatMap(service -> service.getServiceDescriptor().getMethods().stream())
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .map(MethodDescriptor::getFullMethodName)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
        if (!methods.contains(fullMethodName)) {
            return UNCOUNTED;
        }
        open.incrementAndGet();
        return new ServerStreamTracer() {
            @Override
            public void streamClosed(Status status) {
                lastEnd = System.nanoTime();
                open.decrementAndGet();
            }
        };
    }

    boolean isIdleFor(Duration pause) {
        return open.get() == 0 && System.nanoTime() - lastEnd >= pause.toNanos();
    }
}
