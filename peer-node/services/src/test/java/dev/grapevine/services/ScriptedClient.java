package dev.grapevine.services;

import dev.grapevine.comm.grpc.response.Reservation;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The client of one stream, and its memory. It keeps the very messages that the service sends. For one thread. */
public final class ScriptedClient<R> extends ServerCallStreamObserver<R> implements Reservation {
    public final List<R> sent = new ArrayList<>();
    public boolean hasRoom = true;
    public boolean isReserved;
    private @Nullable Runnable waiting;
    private Runnable onCancel = () -> {};
    private boolean isCancelled;

    /** Returns the context in which the service is to be called. */
    public Context context() {
        return Context.ROOT.withValue(OF_CALL, this);
    }

    /** Grants the memory for which the stream is waiting. */
    public void makeRoom() {
        Runnable wake = Objects.requireNonNull(waiting);
        waiting = null;
        isReserved = true;
        wake.run();
    }

    public void cancel() {
        isCancelled = true;
        onCancel.run();
    }

    @Override
    public boolean tryReserve(long bytes, Runnable wake) {
        isReserved |= hasRoom;
        waiting = isReserved ? null : wake;
        return isReserved;
    }

    @Override
    public boolean isWaiting() {
        return waiting != null;
    }

    @Override
    public void releaseUnused() {
        waiting = null;
        isReserved = false;
    }

    @Override
    public void onNext(R response) {
        sent.add(response);
    }

    @Override
    public void onError(Throwable failure) {
        throw new AssertionError(failure);
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
        onCancel = handler;
    }

    @Override
    public void onCompleted() {}

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}

    @Override
    public void disableAutoRequest() {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void request(int count) {}
}
