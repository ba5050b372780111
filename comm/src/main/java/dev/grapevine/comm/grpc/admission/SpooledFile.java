package dev.grapevine.comm.grpc.admission;

import com.google.common.io.ByteSource;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicInteger;

/** The file of a request that is too large for the heap. It is deleted when its call and all others who hold it have released it. Safe from any thread. */
public final class SpooledFile {
    private final ByteSource content;
    private final int size;
    private final Status refusal;
    private final Runnable discard;
    private final AtomicInteger holders = new AtomicInteger(1);

    /** The request's call is the first holder. */
    public SpooledFile(ByteSource content, int size, Status refusal, Runnable discard) {
        this.content = content;
        this.size = size;
        this.refusal = refusal;
        this.discard = discard;
    }

    /** Returns the decrypted request. */
    public ByteSource content() {
        return content;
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
            discard.run();
        }
    }
}
