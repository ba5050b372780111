package dev.grapevine.comm.grpc.request;

import dev.grapevine.proto.Printable;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.Rejection;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the requests of one method in files if they are too large for the heap. The service then gets an empty request, and finds the file by
 * {@link #current}. A request cannot be authenticated before its end, so all files have a {@link SpoolQuota}. Safe from any thread.
 */
public final class RequestSpool implements ServerInterceptor {
    private static final Logger log = LoggerFactory.getLogger(RequestSpool.class);
    private static final Context.Key<ArrivingCall> CURRENT = Context.key("grapevine-spooled");

    /** The quota has room for so many requests of the largest size. */
    private static final long REQUESTS = 4;

    private static final Set<StandardOpenOption> APPEND = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);

    record Upload(SpooledFile file, ArrivingCall call, long quota) {}

    private final String method;
    private final Path directory;
    private final Executor threads;
    private final BiFunction<ServerCall<?, ?>, Metadata, Optional<ArrivingCall>> calls;
    private final SpoolQuota<SpooledFile> quota = new SpoolQuota<>();

    /** @param calls finds the record of a gRPC call; empty if the call is over */
    public RequestSpool(
            String method,
            Path directory,
            Executor threads,
            BiFunction<ServerCall<?, ?>, Metadata, Optional<ArrivingCall>> calls) {
        this.calls = calls;
        this.method = method;
        this.directory = directory;
        this.threads = threads;
    }

    /** The file of the request that this thread serves, if it is spooled. A service that needs it after it has returned must hold it. */
    public static Optional<SpooledFile> current() {
        return Optional.ofNullable(CURRENT.get()).map(ArrivingCall::spooled);
    }

    boolean serves(String path) {
        return path.equals("/" + method);
    }

    Executor threads() {
        return threads;
    }

    SpooledRequest begin(CallStream stream, ArrivingCall call, int size, RequestSizes sizes) {
        SpooledFile file = new SpooledFile(
                directory.resolve(UUID.randomUUID().toString()),
                size,
                CallStream.statusOf(sizes.exceedsHeap(size)),
                this::discard);
        Upload upload = new Upload(file, call, REQUESTS * sizes.message());
        quota.enter(file, call.host(), limit -> call.refuse(full(limit)));
        return new SpooledRequest(this, upload, stream);
    }

    /** Writes frames to a request's file, or refuses its call. The spool leaves half of the free disk space to the ledgers. */
    void append(Upload upload, List<ByteBuf> frames, int bytes) {
        try {
            PrivateFiles.createFolder(directory);
            long limit = Math.min(upload.quota(), (directory.toFile().getUsableSpace() + quota.total()) / 2);
            quota.charge(upload.file(), bytes, limit);
            if (!upload.call().isRefused()) {
                write(upload.file().path(), frames);
            }
        } catch (IOException e) {
            upload.call().refuse(failed(e));
        }
    }

    private static void write(Path file, List<ByteBuf> frames) throws IOException {
        try (FileChannel channel = FileChannel.open(file, APPEND, PrivateFiles.ofFile(file))) {
            for (ByteBuf frame : frames) {
                ByteBuffer bytes = frame.nioBuffer();
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            }
        }
    }

    private static Rejection full(long limit) {
        return new Rejection(
                RequestSizes.REASON,
                "the disk quota of " + limit + " bytes for large requests is full (" + REQUESTS
                        + " times peer.maxRecvMsgSize, or half of the free disk space if that is less); try again");
    }

    private Rejection failed(IOException cause) {
        log.warn("Cannot spool a large request: directory={} reason={}", directory, Printable.reason(cause));
        return new Rejection(
                RequestSizes.REASON, "the request cannot be stored on the peer's disk; see the peer's log");
    }

    private void discard(SpooledFile file) {
        try {
            Files.deleteIfExists(file.path());
        } catch (IOException e) {
            log.warn("Cannot remove a spooled request: file={} reason={}", file.path(), Printable.reason(e));
        }
        quota.leave(file);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ArrivingCall request = method.equals(call.getMethodDescriptor().getFullMethodName())
                ? calls.apply(call, headers).orElse(null)
                : null;
        if (request == null) {
            return next.startCall(call, headers);
        }
        ServerCall.Listener<Q> service =
                Contexts.interceptCall(Context.current().withValue(CURRENT, request), call, headers, next);
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onHalfClose() {
                SpooledFile file = request.spooled();
                if (file == null) {
                    super.onHalfClose();
                } else if (quota.pin(file) && file.hold()) {
                    try {
                        super.onHalfClose();
                    } finally {
                        // A client that does not read its response must not keep a file that cannot be evicted.
                        file.releaseCall();
                        file.release();
                    }
                }
            }
        };
    }
}
