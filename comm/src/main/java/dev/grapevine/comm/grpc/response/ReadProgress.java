package dev.grapevine.comm.grpc.response;

import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Finds out whether the calls of one connection are being read. gRPC reports only whole messages, and a slow link needs
 * minutes for a large one. The bytes that were sent are therefore computed from HTTP/2's flow control windows.
 */
public final class ReadProgress {
    private final Http2Connection connection;
    private final Http2Connection.PropertyKey granted;
    private final Executor thread;

    /** @param thread the connection's thread */
    public ReadProgress(Http2Connection connection, Executor thread) {
        this.connection = connection;
        this.granted = connection.newKey();
        this.thread = thread;
    }

    /** Counts a WINDOW_UPDATE frame, on the connection's thread. */
    public void windowGrew(int streamId, int bytes) {
        Http2Stream stream = connection.stream(streamId);
        if (stream != null) {
            stream.setProperty(granted, grantedTo(stream) + bytes);
        }
    }

    private long grantedTo(Http2Stream stream) {
        Long bytes = stream.getProperty(granted);
        return bytes == null ? 0 : bytes;
    }

    private int window(Http2Stream stream) {
        return connection.remote().flowController().windowSize(stream);
    }

    /** Returns the bytes that were sent, less the initial window. */
    private long sent(Http2Stream stream) {
        return grantedTo(stream) - window(stream);
    }

    /** Returns a function for {@link Recipient#hasRead}. Each result is that of the probe which the previous call began. */
    public BooleanSupplier of(int streamId) {
        return new Probe(streamId);
    }

    private final class Probe implements BooleanSupplier {
        private final int streamId;
        private volatile boolean isIdle;
        private long ofStream;
        private long ofConnection;

        Probe(int streamId) {
            this.streamId = streamId;
        }

        @Override
        public boolean getAsBoolean() {
            boolean wasIdle = isIdle;
            // If the connection's thread is too busy for the probe, the client is not to blame.
            isIdle = false;
            try {
                thread.execute(this::measure);
            } catch (RejectedExecutionException stopping) {
                return true;
            }
            return !wasIdle;
        }

        private void measure() {
            Http2Stream stream = connection.stream(streamId);
            if (stream != null) {
                long own = sent(stream);
                long all = sent(connection.connectionStream());
                // A stream with an open window only waits behind the others of its connection.
                isIdle = own == ofStream && (window(stream) <= 0 || all == ofConnection);
                ofStream = own;
                ofConnection = all;
            }
        }
    }
}
