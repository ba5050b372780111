package dev.grapevine.cli.warmup;

import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;

/** Passes on the messages of a stream. It ignores the stream's end, because whoever waits for a message has a timeout. */
record Listener<T>(Consumer<T> messages) implements StreamObserver<T> {
    @Override
    public void onNext(T message) {
        messages.accept(message);
    }

    @Override
    public void onError(Throwable failure) {
        // The wait for the next message times out.
    }

    @Override
    public void onCompleted() {
        // The wait for the next message times out.
    }
}
