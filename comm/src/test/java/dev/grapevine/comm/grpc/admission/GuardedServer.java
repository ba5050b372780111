package dev.grapevine.comm.grpc.admission;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.time.Pool;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.RealNode;
import dev.grapevine.comm.grpc.response.Reservation;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import dev.grapevine.comm.grpc.wire.GossipMethods;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A server behind an {@link Admission}, with a service that serves one request at a time and repeats it, and gossip that takes one message and
 * never comes to an end with it.
 */
public final class GuardedServer implements AutoCloseable {
    public static final String UNARY = "/test.Echo/Unary";
    public static final String STREAM = "/test.Echo/Stream";

    /** The same service without a concurrency limit. */
    public static final String UNLIMITED = "/test.Many/Stream";

    public static final String MANY = "/test.Many/Unary";

    /** A method whose requests never parse. */
    static final String MALFORMED = "/test.Many/Malformed";

    public static final String SUBMIT = "/gateway.Gateway/Submit";

    public static final String PROPOSAL = "/protos.Endorser/ProcessProposal";

    public static final String BROADCAST = "/orderer.AtomicBroadcast/Stream";

    /** A request that makes its service throw. */
    public static final String FAIL = "fail";

    public static final int LARGEST = 6 << 20;

    /** A request that begins with this is served until the test ends it. */
    public static final String WAIT = "wait";

    /** Requests that are being served may take so many bytes together. */
    public static final int SERVED = 10 << 20;

    /** A request for 300 KiB. */
    public static final String MUCH = "much";

    /** A request for a response with a reservation, which is larger than a socket's buffers. */
    public static final String BLOCK = "block";

    /** Why connections were cut off. */
    public final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
    /** Calls that are served, with {@link #WAIT}. */
    public final BlockingQueue<ServerCall<ByteString, ByteString>> waiting = new LinkedBlockingQueue<>();

    /** Requests that have been answered: they take up no place any more. */
    public final BlockingQueue<String> answered = new LinkedBlockingQueue<>();

    /** The contexts of the calls that have reached their service. */
    public final BlockingQueue<Context> begun = new LinkedBlockingQueue<>();

    final LiveMeters meters = new LiveMeters();

    private final Quota served = Quota.separate(Account.SERVED_REQUESTS, SERVED);
    private final NettyThreads threads = NettyThreads.create(1);
    private final Server server;
    private final Admission admission;

    public GuardedServer(AdmissionLimits limits) throws IOException {
        this(limits, ForkJoinPool.commonPool());
    }

    /** @param services runs the services' part of calls */
    public GuardedServer(AdmissionLimits limits, Executor services) throws IOException {
        this(limits, services, null, services, System::nanoTime);
    }

    /** The disk of this server never counts as stalled, however slow the machine is. */
    GuardedServer(AdmissionLimits limits, Path spool) throws IOException {
        this(limits, ForkJoinPool.commonPool(), spool, Pool.SPOOL.fixed(2), () -> 0);
    }

    /** @param spool for large requests, which may exceed the heap's budget by half in {@link #UNARY}; null for none */
    GuardedServer(
            AdmissionLimits limits, Executor services, @Nullable Path spool, Executor disk, LongSupplier diskClock)
            throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .bossEventLoopGroup(threads.group())
                .workerEventLoopGroup(threads.group())
                .flowControlWindow(1 << 20)
                .maxInboundMessageSize(100 << 20)
                .addService(ServerServiceDefinition.builder(GossipMethods.SERVICE)
                        .addMethod(GossipMethods.STREAM, (call, headers) -> {
                            call.request(1);
                            return new ServerCall.Listener<ByteString>() {};
                        })
                        .build())
                .addService(ServerInterceptors.intercept(
                        ServerServiceDefinition.builder("orderer.AtomicBroadcast")
                                .addMethod(method(BROADCAST), this::serve)
                                .build(),
                        Admission.limit(1)))
                .addService(ServerInterceptors.intercept(
                        ServerServiceDefinition.builder("protos.Endorser")
                                .addMethod(method(PROPOSAL), this::serve)
                                .build(),
                        Admission.limit(1)))
                .addService(ServerInterceptors.intercept(
                        ServerServiceDefinition.builder("gateway.Gateway")
                                .addMethod(method(SUBMIT), this::serve)
                                .build(),
                        Admission.limit(1)))
                .addService(ServerInterceptors.intercept(
                        ServerServiceDefinition.builder("test.Many")
                                .addMethod(method(UNLIMITED), this::serve)
                                .addMethod(method(MANY), this::serve)
                                .addMethod(
                                        method(MALFORMED).toBuilder()
                                                .setRequestMarshaller(new Unparsable())
                                                .build(),
                                        this::serve)
                                .build(),
                        Admission.limit(Integer.MAX_VALUE)))
                .addService(ServerInterceptors.intercept(
                        ServerServiceDefinition.builder("test.Echo")
                                .addMethod(method(UNARY), this::serve)
                                .addMethod(method(STREAM), this::serve)
                                .build(),
                        Admission.limit(1)));
        admission = new Admission(limits, (from, why) -> refusals.add(why.reason()));
        if (spool != null) {
            admission.limitMessages((int) limits.bytes() * 3 / 2);
            admission.spool(method(UNARY), spool, disk, Pool.SPOOL.fixed(1), diskClock);
        }
        admission.reportTo(meters);
        admission.chargeServedTo(served);
        admission.guard(builder, threads.server(), services);
        server = builder.build().start();
    }

    public static MethodDescriptor<ByteString, ByteString> method(String path) {
        return MethodDescriptor.<ByteString, ByteString>newBuilder(FrameMarshaller.INSTANCE, FrameMarshaller.INSTANCE)
                .setType(
                        !path.endsWith("Stream")
                                ? MethodDescriptor.MethodType.UNARY
                                : MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName(path.substring(1))
                .build();
    }

    private final class Unparsable implements MethodDescriptor.Marshaller<ByteString> {
        @Override
        public InputStream stream(ByteString request) {
            return request.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            // gRPC first parses the empty message that stands for a large request.
            if (FrameMarshaller.INSTANCE.parse(stream).isEmpty()) {
                return ByteString.EMPTY;
            }
            answered.add(MALFORMED);
            throw Status.INTERNAL.withDescription("the request does not parse").asRuntimeException();
        }
    }

    private ServerCall.Listener<ByteString> serve(ServerCall<ByteString, ByteString> call, Metadata headers) {
        begun.add(Context.current());
        call.request(1);
        return new ServerCall.Listener<>() {
            private ByteString request = ByteString.EMPTY;
            private boolean isAnswered;

            @Override
            public void onMessage(ByteString message) {
                request = message;
                if (!call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                    answer();
                }
            }

            @Override
            public void onHalfClose() {
                if (!isAnswered) {
                    request = RequestSpool.current().map(GuardedServer::read).orElse(request);
                    answer();
                }
            }

            private void answer() {
                if (request.toStringUtf8().startsWith(WAIT)) {
                    waiting.add(call);
                } else if (request.toStringUtf8().equals(FAIL)) {
                    throw new IllegalStateException("the test asks for a failure");
                } else if (request.toStringUtf8().equals(BLOCK)) {
                    ByteString block = ByteString.copyFrom(new byte[24 << 20]);
                    if (Reservation.OF_CALL.get().tryReserve(block.size(), this::answer)) {
                        call.sendHeaders(new Metadata());
                        call.sendMessage(block);
                        answered.add(BLOCK);
                    }
                } else {
                    call.sendHeaders(new Metadata());
                    call.sendMessage(
                            request.toStringUtf8().equals(MUCH) ? ByteString.copyFrom(new byte[300 << 10]) : request);
                    call.close(Status.OK, new Metadata());
                    isAnswered = true;
                    answered.add(request.toStringUtf8());
                }
            }
        };
    }

    private static ByteString read(SpooledFile file) {
        try {
            return ByteString.copyFrom(file.content().read());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void stop() {
        server.shutdown();
        admission.dismissAll();
    }

    public Quota served() {
        return served;
    }

    public int port() {
        return server.getPort();
    }

    /** Returns the answer that an honest client gets. */
    public String ask(String request) {
        return ask(request, new Metadata());
    }

    public String ask(String request, Metadata headers) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port())
                .usePlaintext()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .maxInboundMessageSize(LARGEST)
                .build();
        try {
            return ClientCalls.blockingUnaryCall(
                            channel,
                            method(UNARY),
                            CallOptions.DEFAULT.withDeadlineAfter(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS),
                            ByteString.copyFromUtf8(request))
                    .toStringUtf8();
        } catch (StatusRuntimeException e) {
            return e.getStatus().toString();
        } finally {
            channel.shutdownNow();
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        threads.close();
    }
}
