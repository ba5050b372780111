package dev.grapevine.comm.grpc.admission;

import com.google.common.base.Throwables;
import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.proto.Rejection;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory in which requests wait while the heap has no room for them. A request cannot be authenticated before its end, so all files have a
 * {@link SpoolQuota}. This class is thread-safe.
 *
 * <p>The requests of one method may be too large to return to the heap. Its service then gets an empty request, and finds the file by {@link #current}.
 *
 * <p>A full spool first evicts late requests, and those that have sent less than 16 KiB in two seconds. Then it evicts
 * the newest request of the host that holds the most bytes, not counting each host's oldest request. Clients behind one
 * address count as one host.
 *
 * <p>If the disk is slower than a connection, that connection is read at the disk's pace. If the disk has failed or has
 * stalled for a second, new requests stay on the heap, and are evicted there in the same order. After a stall of ten
 * seconds, the requests on the disk fail.
 */
public final class RequestSpool {
    private static final Logger log = LoggerFactory.getLogger(RequestSpool.class);

    /** The quota has room for so many requests of the largest size. */
    private static final long REQUESTS = 4;

    private static final long STALLED = Duration.ofSeconds(1).toNanos();

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    static final Rejection UNAVAILABLE = new Rejection(
            RequestSizes.REASON,
            "the request cannot be stored on the peer's disk, which has failed or stalled; try again");

    private final String method;
    private final Path directory;
    private final Executor writers;
    private final Executor readers;
    private final LongSupplier clock;
    private final SpoolQuota quota = new SpoolQuota();
    private final AtomicLong unwritten = new AtomicLong();
    private final AtomicBoolean isFailing = new AtomicBoolean();
    private final AtomicInteger tasks = new AtomicInteger();
    private volatile long progressAt;
    private volatile long failedAt;

    /**
     * @param writers do nothing else, because a disk that stalls keeps them
     * @param readers are other threads, because a chaincode would be idle while its next request waits behind the writes of an overload
     */
    RequestSpool(String method, Path directory, Executor writers, Executor readers, LongSupplier clock) {
        this.method = method;
        this.directory = directory;
        this.writers = writers;
        this.readers = readers;
        this.clock = clock;
        this.failedAt = clock.getAsLong() - STALLED;
    }

    /** Deletes the files of an earlier process. The directory stays, because it may be a mount point. */
    void clear() throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, "????????-????-????-????-????????????")) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (NoSuchFileException neverUsed) {
            // The first write creates the directory.
        }
    }

    /** The file of the request that this thread serves, if it is too large for the heap. It lasts as long as the call's {@link CallCharge}. */
    public static Optional<SpooledFile> current() {
        return Optional.ofNullable(CallCharge.OF_CALL.get()).map(call -> call.spooled);
    }

    boolean servesFromFile(String path) {
        return path.equals("/" + method);
    }

    /** Returns whether the disk has finished none of its writes for a second. It then gets no new request, and no connection waits for it. */
    boolean isStalled() {
        return tasks.get() > 0 && clock.getAsLong() - progressAt > STALLED;
    }

    /** Returns whether the disk has failed in the last second, so that a request has a better chance on the heap. */
    boolean hasJustFailed() {
        return clock.getAsLong() - failedAt < STALLED;
    }

    /** Returns the size of all files. */
    long bytes() {
        return quota.total();
    }

    /** Returns the bytes on the heap that are on their way to the disk. */
    long unwritten() {
        return unwritten.get();
    }

    /** @param largest {@code peer.maxRecvMsgSize} */
    Entry open(InboundCall call, int largest) {
        quota.enter(call);
        return new Entry(call, REQUESTS * largest);
    }

    private interface DiskTask {
        void run() throws IOException;
    }

    /** The file of one request. Its methods return at once, their tasks run in order, and a failure ends the call. */
    final class Entry {
        private final EncryptedFile file =
                new EncryptedFile(directory.resolve(UUID.randomUUID().toString()));
        private final BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();
        private final InboundCall call;
        private final long maxQuota;
        private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

        private Entry(InboundCall call, long maxQuota) {
            this.call = call;
            this.maxQuota = maxQuota;
        }

        void add(byte[] frame) {
            unwritten.addAndGet(frame.length + InboundCall.FRAME);
            frames.add(frame);
        }

        /** Writes the added frames, and reports them on the connection's thread. */
        void write(Consumer<List<byte[]>> written) {
            submitWrite(() -> {
                List<byte[]> batch = take();
                if (!call.isOver()) {
                    makeRoom(bytesOf(batch));
                }
                if (!call.isOver()) {
                    file.append(batch);
                    isFailing.set(false);
                    call.connection().execute(() -> written.accept(batch));
                }
            });
        }

        private List<byte[]> take() {
            List<byte[]> taken = new ArrayList<>();
            frames.drainTo(taken);
            unwritten.addAndGet(-bytesOf(taken) - (long) taken.size() * InboundCall.FRAME);
            return taken;
        }

        private void makeRoom(int bytes) throws IOException {
            PrivateFiles.createFolder(directory);
            long limit = quota.limit(maxQuota, directory.toFile().getUsableSpace());
            quota.charge(call, bytes, limit).forEach(upload -> upload.refuse(full(limit)));
        }

        /** Reads the complete request, and passes it on, on the connection's thread. */
        void read(int size, Consumer<ByteString> reader) {
            submit(readers, () -> {
                if (!call.isOver() && quota.pin(call)) {
                    byte[] request = new byte[size];
                    try (InputStream content = file.openStream()) {
                        ByteStreams.readFully(content, request);
                    }
                    call.connection().execute(() -> reader.accept(UnsafeByteOperations.unsafeWrap(request)));
                }
            });
        }

        /** Returns the complete file for a service, unless it has been evicted. The result discards it. */
        Optional<SpooledFile> handOver(int size, Status refusal) {
            return quota.pin(call)
                    ? Optional.of(new SpooledFile(file, size, refusal, this::discard))
                    : Optional.empty();
        }

        /** Frees the heap at once, and the disk when that responds. */
        void discard() {
            List<byte[]> unused = take();
            quota.leave(call);
            submitWrite(file::delete);
        }

        /** Only writes show that the disk works, because reads may come from the page cache. */
        private synchronized void submitWrite(DiskTask task) {
            if (tasks.get() == 0) {
                progressAt = clock.getAsLong();
            }
            tasks.incrementAndGet();
            submit(writers, task);
            last = last.whenComplete((done, failure) -> {
                progressAt = clock.getAsLong();
                tasks.decrementAndGet();
            });
        }

        private synchronized void submit(Executor threads, DiskTask task) {
            last = last.thenRunAsync(() -> run(task), threads).handle((done, failure) -> {
                if (failure != null) {
                    fail(Throwables.getRootCause(failure));
                }
                return null;
            });
            var unused = last.copy()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .exceptionally(late -> {
                        fail(new IOException("the disk has not responded for " + TIMEOUT.toSeconds() + " s"));
                        return null;
                    });
        }

        private void fail(Throwable cause) {
            failedAt = clock.getAsLong();
            warn(cause);
            // A call that is being served needs the disk no more.
            if (call.stage().awaitsService()) {
                call.refuse(UNAVAILABLE);
            }
        }
    }

    private static void run(DiskTask task) {
        try {
            task.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static int bytesOf(List<byte[]> frames) {
        return frames.stream().mapToInt(frame -> frame.length).sum();
    }

    private static Rejection full(long limit) {
        return new Rejection(
                RequestSizes.REASON,
                "the disk quota of " + limit + " bytes for large requests is full (" + REQUESTS
                        + " times peer.maxRecvMsgSize, or half of the free disk space if that is less); try again");
    }

    /** Logs only the first failure after a successful write, because any client can cause the next one. */
    private void warn(Throwable cause) {
        if (!isFailing.getAndSet(true)) {
            log.warn("Cannot spool a large request: directory={} reason={}", directory, Printable.reason(cause));
        }
    }
}
