package dev.grapevine.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** The body of a response, as a stream with a timeout that holds only a few network buffers. Closing it early closes the connection. */
final class Download extends InputStream implements Flow.Subscriber<List<ByteBuffer>> {
    private final StallTimer timer;
    private final long limit;
    private final Queue<List<ByteBuffer>> arrived = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile boolean ended;
    private volatile @Nullable Throwable failure;
    private Iterator<ByteBuffer> buffers = Collections.emptyIterator();
    private ByteBuffer current = ByteBuffer.allocate(0);
    private long total;

    /** @param limit the number of bytes after which the stream fails */
    Download(StallTimer timer, long limit) {
        this.timer = timer;
        this.limit = limit;
    }

    @Override
    public int read() throws IOException {
        return fill() ? current.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!current.hasRemaining()) {
            if (buffers.hasNext()) {
                current = buffers.next();
                timer.moved(current.remaining());
                total += current.remaining();
                if (total > limit) {
                    throw new IOException("the response is too large for an S3 store");
                }
                continue;
            }
            timer.await("more of a response", () -> ended || !arrived.isEmpty());
            List<ByteBuffer> next = arrived.poll();
            if (next == null) {
                if (failure != null) {
                    throw new IOException("the S3 store broke off its response", failure);
                }
                return false;
            }
            buffers = next.iterator();
            Objects.requireNonNull(subscription.getNow(null)).request(1);
        }
        return true;
    }

    @Override
    public void close() {
        if (!ended) {
            onError(new IOException("the stream is closed"));
            var unused = subscription.thenAccept(Flow.Subscription::cancel);
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription body) {
        subscription.complete(body);
        // With demand to spare, the end of the body is seen before its last bytes are read, and the connection is used
        // again.
        body.request(2);
    }

    @Override
    public void onNext(List<ByteBuffer> item) {
        arrived.add(item);
        timer.signal();
    }

    @Override
    public void onError(Throwable error) {
        failure = error;
        onComplete();
    }

    @Override
    public void onComplete() {
        ended = true;
        timer.signal();
    }
}
