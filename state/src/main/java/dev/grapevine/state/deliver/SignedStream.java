package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Pending;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;
import org.jspecify.annotations.Nullable;

/** A stream from one ordering node or peer, from the signing of its request on. */
public final class SignedStream {
    private final DeliverContext context;
    private final OrdererEndpoint endpoint;
    private final SeekRequest request;
    private final OrdererStream.Listener listener;
    private @Nullable OrdererStream stream;
    private boolean connected;
    private boolean cancelled;

    public SignedStream(
            DeliverContext context, OrdererEndpoint endpoint, SeekRequest request, OrdererStream.Listener listener) {
        this.context = context;
        this.endpoint = endpoint;
        this.listener = listener;
        this.request = request;
        context.dials().begin(endpoint, this);
    }

    OrdererEndpoint endpoint() {
        return endpoint;
    }

    /** Dials after a wait for another stream's result. */
    void resume() {
        if (cancelled) {
            return;
        }
        try {
            dial();
        } catch (RuntimeException | Error e) {
            open(null, e);
            throw e;
        }
    }

    /** Ends a stream that has waited for the dial of another one. */
    void fail(String reason) {
        if (!cancelled) {
            listener.onClosed(reason);
        }
    }

    /** Signs the request, and then opens the stream. */
    void dial() {
        byte[] nonce = new byte[SeekRequest.NONCE_BYTES];
        context.scheduler().random().nextBytes(nonce);
        Instant now = context.scheduler().wallTime();
        context.workers()
                .submit(
                        () -> request.sign(context.self(), now, ByteString.copyFrom(nonce), context.tlsCertHash()),
                        this::awaitSignature);
    }

    private void awaitSignature(@Nullable CompletableFuture<Envelope> signing, @Nullable Throwable error) {
        if (signing == null) {
            open(null, error);
        } else {
            Pending.of(context.scheduler(), signing).then(seek -> open(seek, null), failure -> open(null, failure));
        }
    }

    private void open(@Nullable Envelope seek, @Nullable Throwable error) {
        if (cancelled) {
            return;
        }
        if (seek == null) {
            listener.onClosed("the request to " + endpoint + " could not be signed: " + error);
            return;
        }
        try {
            stream = context.orderers().open(endpoint, seek, listener, new DialResult());
        } catch (RuntimeException | Error e) {
            listener.onClosed("no stream from " + endpoint + " could be opened: " + e);
            throw e;
        }
    }

    /** Asks for one more message; the first one is asked for already. */
    public void request() {
        if (stream != null) {
            stream.request();
        }
    }

    boolean isArriving() {
        return stream != null && stream.isArriving();
    }

    /** Ends it; the listener hears nothing more. The owner calls this also after the stream has failed. */
    public void cancel() {
        if (connected && !cancelled) {
            context.dials().disconnected(endpoint);
        }
        cancelled = true;
        context.dials().abandoned(endpoint, this);
        if (stream != null) {
            context.scheduler().attempt(stream::cancel);
        }
    }

    private final class DialResult implements OrdererStream.DialListener {
        @Override
        public void onConnected() {
            connected = true;
            context.dials().connected(endpoint);
        }

        @Override
        public void onUnreachable(String reason) {
            context.dials().failed(endpoint, reason);
        }
    }
}
