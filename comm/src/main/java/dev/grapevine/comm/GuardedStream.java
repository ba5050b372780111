package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import org.jspecify.annotations.Nullable;

/** A stream that ends when its transport throws, as one does whose connection breaks: its peer can be dialled again. */
final class GuardedStream implements FrameStream, FrameStream.Listener {
    private final FrameStream real;
    private final Scheduler scheduler;
    private @Nullable Listener listener;
    private @Nullable StreamEnd fault;

    GuardedStream(FrameStream real, Scheduler scheduler) {
        this.real = real;
        this.scheduler = scheduler;
    }

    private void guarded(Runnable call) {
        if (fault != null) {
            return;
        }
        try {
            call.run();
        } catch (RuntimeException e) {
            StreamEnd end = StreamEnd.broken("the transport failed: " + e);
            fault = end;
            scheduler.attempt(() -> real.abort("internal error"));
            scheduler.execute(() -> tell(end));
        }
    }

    private void tell(StreamEnd end) {
        if (listener != null) {
            listener.onEnd(end);
        }
    }

    @Override
    public void listen(Listener newListener) {
        listener = newListener;
        StreamEnd end = fault;
        if (end == null) {
            guarded(() -> real.listen(this));
        } else {
            scheduler.execute(() -> newListener.onEnd(end));
        }
    }

    @Override
    public void onFrame(ByteString frame) {
        if (fault == null && listener != null) {
            listener.onFrame(frame);
        }
    }

    @Override
    public void onReady() {
        if (fault == null && listener != null) {
            listener.onReady();
        }
    }

    @Override
    public void onProgress() {
        if (fault == null && listener != null) {
            listener.onProgress();
        }
    }

    @Override
    public void onEnd(StreamEnd end) {
        if (fault == null) {
            tell(end);
        }
    }

    @Override
    public boolean isReady() {
        return fault == null && real.isReady();
    }

    @Override
    public void send(ByteString frame) {
        guarded(() -> real.send(frame));
    }

    @Override
    public void request(int frames) {
        guarded(() -> real.request(frames));
    }

    @Override
    public SignedGossipMessage parse(ByteString frame) throws MalformedMessageException {
        try {
            return real.parse(frame);
        } catch (RuntimeException e) {
            throw new MalformedMessageException("it cannot be read: " + e);
        }
    }

    @Override
    public void authenticated() {
        guarded(real::authenticated);
    }

    @Override
    public void close() {
        guarded(real::close);
    }

    @Override
    public void abort(String reason) {
        guarded(() -> real.abort(reason));
    }

    @Override
    public ByteString localTlsHash() {
        return real.localTlsHash();
    }

    @Override
    public ByteString remoteTlsHash() {
        return real.remoteTlsHash();
    }

    @Override
    public String remoteAddress() {
        return real.remoteAddress();
    }
}
