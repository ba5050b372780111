package dev.grapevine.comm.grpc.admission;

import dev.grapevine.proto.Printable;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.Rejection;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the requests of one method in files if they are too large for the heap. The service then gets an empty request, and finds the file by
 * {@link #current}. A request cannot be authenticated before its end, so all files have a {@link SpoolQuota}. Safe from any thread.
 */
public final class RequestSpool {
    private static final Logger log = LoggerFactory.getLogger(RequestSpool.class);

    /** The quota has room for so many requests of the largest size. */
    private static final long REQUESTS = 4;

    private static final Set<StandardOpenOption> APPEND = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);

    record Upload(SpooledFile file, ArrivingCall call, long quota) {}

    private final String method;
    private final Path directory;
    private final Executor threads;
    private final SpoolQuota<SpooledFile> quota = new SpoolQuota<>();

    public RequestSpool(String method, Path directory, Executor threads) {
        this.method = method;
        this.directory = directory;
        this.threads = threads;
    }

    /** The file of the request that this thread serves, if it is spooled. It lasts as long as the call's {@link CallCharge}. */
    public static Optional<SpooledFile> current() {
        return Optional.ofNullable(CallCharge.OF_CALL.get()).map(call -> call.spooled);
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
        SpooledRequest request = new SpooledRequest(this, upload, stream);
        call.charge().whenEnded(request::close);
        return request;
    }

    /** Protects a complete request from eviction, and returns false if it has been evicted already. */
    boolean complete(Upload upload) {
        upload.call().charge().spooled = upload.file();
        return quota.pin(upload.file());
    }

    /** Writes frames to a request's file, or refuses its call. The spool leaves half of the free disk space to the ledgers. */
    void append(Upload upload, List<ByteBuf> frames, int bytes) {
        try {
            PrivateFiles.createFolder(directory);
            long limit = Math.min(upload.quota(), (directory.toFile().getUsableSpace() + quota.total()) / 2);
            quota.charge(upload.file(), bytes, limit);
            if (!upload.call().isOver()) {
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
}
