package dev.grapevine.orderer;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.jspecify.annotations.Nullable;

/**
 * One Broadcast call. Envelopes are ordered and answered on the orderer's thread, in the order they came; the
 * first refusal ends the call, as with Fabric's orderers. Answers wait for the disk, and so for the block: all envelopes under way are in one
 * block, which the channel's limits bound. A client that reads its answers may send until that block is full.
 */
final class BroadcastStream implements StreamObserver<Envelope> {
    private final ServerCallStreamObserver<BroadcastResponse> client;
    private final BiConsumer<Envelope, Consumer<BroadcastResponse>> orderer;
    private final Executor thread;

    // Only the orderer's thread touches these.
    private final Deque<Slot> underWay = new ArrayDeque<>();
    private boolean requested;
    private boolean noMore;
    private boolean ended;

    private static final class Slot {
        private @Nullable BroadcastResponse answer;
    }

    /** @param orderer takes envelopes and says, now or later, what became of them; both on {@code thread} */
    BroadcastStream(
            ServerCallStreamObserver<BroadcastResponse> client,
            BiConsumer<Envelope, Consumer<BroadcastResponse>> orderer,
            Executor thread) {
        this.client = client;
        this.orderer = orderer;
        this.thread = thread;
    }

    void begin() {
        client.disableAutoRequest();
        client.setOnReadyHandler(() -> thread.execute(this::requestNext));
        client.setOnCancelHandler(() -> thread.execute(() -> ended = true));
        thread.execute(this::requestNext);
    }

    @Override
    public void onNext(Envelope envelope) {
        thread.execute(() -> take(envelope));
    }

    @Override
    public void onError(Throwable failure) {
        thread.execute(() -> ended = true);
    }

    @Override
    public void onCompleted() {
        thread.execute(() -> {
            noMore = true;
            flush();
        });
    }

    private void take(Envelope envelope) {
        requested = false;
        if (ended) {
            return;
        }
        Slot slot = new Slot();
        underWay.add(slot);
        orderer.accept(envelope, answer -> {
            slot.answer = answer;
            flush();
        });
        requestNext();
    }

    private void requestNext() {
        if (client.isReady() && !requested && !ended) {
            requested = true;
            client.request(1);
        }
    }

    private void flush() {
        while (!ended && !underWay.isEmpty()) {
            BroadcastResponse answer = underWay.element().answer;
            if (answer == null) {
                break;
            }
            underWay.remove();
            client.onNext(answer);
            if (answer.getStatus() != Status.SUCCESS) {
                complete();
            }
        }
        if (noMore && underWay.isEmpty()) {
            complete();
        }
        requestNext();
    }

    private void complete() {
        if (!ended) {
            ended = true;
            client.onCompleted();
        }
    }
}
