package dev.grapevine.comm.grpc.admission;

import io.grpc.Status;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The file of a request in the {@link RequestSpool}. It is deleted when its call and all others who hold it have released it. Safe from any thread. */
public final class SpooledFile {
    private final Path path;
    private final int size;
    private final Status refusal;
    private final Consumer<SpooledFile> discard;
    private final AtomicInteger holders = new AtomicInteger(1);

    /** The request's call is the first holder. */
    public SpooledFile(Path path, int size, Status refusal, Consumer<SpooledFile> discard) {
        this.path = path;
        this.size = size;
        this.refusal = refusal;
        this.discard = discard;
    }

    public Path path() {
        return path;
    }

    public int size() {
        return size;
    }

    /** The status for the client if the service would have to copy the request to the heap. It names the limit. */
    public Status refusal() {
        return refusal;
    }

    /** Keeps the file until {@link #release}; false if it is gone already. */
    public boolean hold() {
        return holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    public void release() {
        if (holders.decrementAndGet() == 0) {
            discard.accept(this);
        }
    }
}
