package dev.grapevine.services.gateway.failover;

import com.google.protobuf.MessageLite;
import dev.grapevine.comm.grpc.HealthCheck;
import dev.grapevine.services.gateway.failover.VirtualNetwork.Link;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One connection of a {@link VirtualNetwork}, with gRPC's deadlines and cancellation. Once it has broken, it fails all calls. */
final class VirtualChannel extends ManagedChannel {
    private final VirtualNetwork network;
    private final VirtualClock clock;
    private final String from;
    private final String to;
    private final int latency;
    private final Set<Call<?, ?>> calls = new LinkedHashSet<>();
    private final Queue<Runnable> beforeHandshake = new ArrayDeque<>();
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private final Queue<Runnable> responses = new ArrayDeque<>();
    private boolean isReady;
    private boolean isShutdown;
    private Status end = Status.OK;

    VirtualChannel(VirtualNetwork network, String from, String to) {
        this.network = network;
        this.clock = network.clock;
        this.from = from;
        this.to = to;
        this.latency = clock.random().nextInt(5, 9);
        network.channels.add(this);
        toHost(() -> toClient(() -> {
            isReady = true;
            drain(beforeHandshake);
        }));
    }

    private void toHost(Runnable arrival) {
        transmit(requests, () -> network.runOn(to, arrival));
    }

    private void toClient(Runnable arrival) {
        network.runOn(to, () -> transmit(responses, arrival));
    }

    private void transmit(Queue<Runnable> direction, Runnable arrival) {
        clock.in(latency, () -> {
            direction.add(arrival);
            linkChanged();
        });
    }

    void linkChanged() {
        Link link = network.link(from, to);
        if (link == Link.REFUSES) {
            fail(isReady ? "connection reset" : "transport: Error while dialing: connection refused");
        } else if (link != Link.DROPS) {
            drain(requests);
            if (link == Link.UP) {
                drain(responses);
            }
        }
    }

    private void drain(Queue<Runnable> events) {
        while (end.isOk() && !events.isEmpty()) {
            events.remove().run();
        }
    }

    private void fail(String why) {
        if (end.isOk()) {
            end = Status.UNAVAILABLE.withDescription(why);
            network.channels.remove(this);
            List.copyOf(calls).forEach(call -> call.abort(end));
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return new Call<>(method, options);
    }

    @Override
    public ConnectivityState getState(boolean connect) {
        return isReady && end.isOk() ? ConnectivityState.READY : ConnectivityState.IDLE;
    }

    @Override
    public ManagedChannel shutdown() {
        isShutdown = true;
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        fail("the channel was shut down");
        return shutdown();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown && calls.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isTerminated();
    }

    @Override
    public String authority() {
        return to;
    }

    private final class Call<Q, A> extends ClientCall<Q, A> {
        private final MethodDescriptor<Q, A> method;
        private final boolean isHealthCheck;
        private final List<ClientStreamTracer> tracers;
        private final Context client = Context.current();
        private final Context.CancellableContext server = Context.ROOT.withCancellation();
        private final Deadline deadline;
        private Listener<A> listener;

        Call(MethodDescriptor<Q, A> method, CallOptions options) {
            this.method = method;
            this.isHealthCheck = method.getFullMethodName().equals(HealthCheck.METHOD_NAME);
            this.tracers = options.getStreamTracerFactories().stream()
                    .map(factory -> factory.newClientStreamTracer(
                            ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata()))
                    .toList();
            Deadline own = options.getDeadline();
            if (isHealthCheck) {
                // HealthCheck sets whole seconds on the system's clock.
                own = clock.deadlineAfter(Duration.ofSeconds((own.timeRemaining(TimeUnit.MILLISECONDS) + 999) / 1000));
            }
            this.deadline = Stream.of(own, client.getDeadline())
                    .filter(Objects::nonNull)
                    .reduce(Deadline::minimum)
                    .orElse(null);
        }

        @Override
        public void start(Listener<A> events, Metadata headers) {
            listener = events;
            calls.add(this);
            if (!end.isOk() || isShutdown) {
                abort(end.isOk() ? Status.UNAVAILABLE : end);
            }
            client.addListener(gone -> abort(Contexts.statusFromCancelled(gone)), Runnable::run);
            if (deadline != null) {
                clock.in(deadline.timeRemaining(TimeUnit.MILLISECONDS), () -> abort(Status.DEADLINE_EXCEEDED));
            }
            whenConnected(() -> {
                tracers.forEach(ClientStreamTracer::outboundHeaders);
                tell(listener::onReady);
            });
        }

        private void whenConnected(Runnable step) {
            beforeHandshake.add(() -> {
                if (calls.contains(this)) {
                    step.run();
                }
            });
            if (isReady) {
                drain(beforeHandshake);
            }
        }

        @Override
        public void sendMessage(Q request) {
            whenConnected(() -> toHost(server.wrap(() -> serve(request))));
        }

        private void serve(Q request) {
            if (isHealthCheck) {
                toClient(() -> finish(Status.UNIMPLEMENTED, new Metadata()));
                return;
            }
            CompletableFuture<?> unused = clock.serve(
                            deadline, () -> network.hosts.get(to).serve(from, request))
                    .whenComplete((response, failure) -> toClient(() -> {
                        if (failure == null) {
                            receive((MessageLite) response);
                        } else {
                            finish(
                                    Status.fromThrowable(failure),
                                    Objects.requireNonNullElseGet(
                                            Status.trailersFromThrowable(failure), Metadata::new));
                        }
                    }));
        }

        private void receive(MessageLite response) {
            if (calls.contains(this)) {
                tracers.forEach(tracer -> tracer.inboundWireSize(response.getSerializedSize()));
                tell(() -> listener.onMessage(
                        method.parseResponse(response.toByteString().newInput())));
                if (method.getType().serverSendsOneMessage()) {
                    finish(Status.OK, new Metadata());
                }
            }
        }

        private void finish(Status status, Metadata trailers) {
            if (calls.remove(this)) {
                trailers.put(Metadata.Key.of("content-type", Metadata.ASCII_STRING_MARSHALLER), "application/grpc");
                tracers.forEach(tracer -> tracer.inboundTrailers(trailers));
                close(status, trailers);
            }
        }

        void abort(Status status) {
            if (calls.remove(this)) {
                toHost(server::close);
                close(status, new Metadata());
            }
        }

        private void close(Status status, Metadata trailers) {
            tracers.forEach(tracer -> tracer.streamClosed(status));
            tell(() -> listener.onClose(status, trailers));
        }

        private void tell(Runnable event) {
            clock.execute(client.wrap(event));
        }

        @Override
        public void cancel(String message, Throwable cause) {
            abort(Status.CANCELLED);
        }

        @Override
        public void request(int messages) {
            // Each request has at most one response, which is always wanted.
        }

        @Override
        public void halfClose() {
            // Hosts respond to each request without waiting for the stream's end.
        }
    }
}
