package dev.grapevine.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The body of a request. The caller's thread reads it, so nothing touches its source once the call has ended. */
final class Upload implements Flow.Publisher<ByteBuffer>, Flow.Subscription {
    private static final int CHUNK = 64 << 10;

    private final StallTimer timer;
    private final AtomicLong demand = new AtomicLong();
    private volatile Flow.@Nullable Subscriber<? super ByteBuffer> subscriber;

    Upload(StallTimer timer) {
        this.timer = timer;
    }

    /** Passes the body to the connection as fast as that accepts it. Returns early if the request ends. */
    void send(InputStream body, Future<?> response) throws IOException {
        while (true) {
            timer.await("it to accept an upload", () -> response.isDone() || (subscriber != null && demand.get() > 0));
            if (response.isDone()) {
                return;
            }
            Flow.Subscriber<? super ByteBuffer> connection = Objects.requireNonNull(subscriber);
            byte[] chunk = new byte[CHUNK];
            int length = body.readNBytes(chunk, 0, CHUNK);
            if (length > 0) {
                demand.decrementAndGet();
                connection.onNext(ByteBuffer.wrap(chunk, 0, length));
                timer.moved(length);
            }
            if (length < CHUNK) {
                connection.onComplete();
                return;
            }
        }
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> connection) {
        connection.onSubscribe(this);
        subscriber = connection;
        timer.signal();
    }

    @Override
    public void request(long chunks) {
        demand.addAndGet(Math.min(chunks, Integer.MAX_VALUE));
        timer.signal();
    }

    @Override
    public void cancel() {
        // The response fails too, and that ends the upload.
    }
}
