package dev.grapevine.services.gateway;

import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.services.deliver.AuthorisedReader;
import io.grpc.Status.Code;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.jspecify.annotations.Nullable;

/** One client's chaincode events: a response for each block that has any. Reads no further than the client does. */
final class EventStream implements Flow.Subscriber<CommittedBlock> {
    private final ServerCallStreamObserver<ChaincodeEventsResponse> client;
    private final EventSelection selection;
    private final AuthorisedReader reader;
    /** Whether the next block is to be asked for when the client has room again. */
    private final AtomicBoolean isWaiting = new AtomicBoolean();

    private volatile Flow.@Nullable Subscription blocks;

    EventStream(
            ServerCallStreamObserver<ChaincodeEventsResponse> client,
            EventSelection selection,
            AuthorisedReader reader) {
        this.client = client;
        this.selection = selection;
        this.reader = reader;
    }

    /** Must be called before the call's method returns. */
    void watchClient() {
        client.setOnReadyHandler(this::proceed);
        client.setOnCancelHandler(this::cancel);
    }

    private void cancel() {
        Flow.Subscription current = blocks;
        if (current != null) {
            current.cancel();
        }
    }

    private void proceed() {
        Flow.Subscription current = blocks;
        if (current != null && client.isReady() && isWaiting.getAndSet(false)) {
            current.request(1);
        }
    }

    private void next() {
        isWaiting.set(true);
        proceed();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        blocks = subscription;
        if (client.isCancelled()) {
            subscription.cancel();
        } else {
            next();
        }
    }

    @Override
    public void onNext(CommittedBlock block) {
        ChaincodeEventsResponse events;
        try {
            events = selection.of(block);
        } catch (IllegalStateException undecided) {
            end(GatewayErrors.of(undecided));
            return;
        }
        if (events.getEventsCount() > 0) {
            if (!reader.mayStay()) {
                end(GatewayErrors.of(Code.PERMISSION_DENIED, "the client may no longer read the channel's events"));
                return;
            }
            client.onNext(events);
        }
        next();
    }

    private void end(Throwable refusal) {
        cancel();
        client.onError(refusal);
    }

    @Override
    public void onError(Throwable failure) {
        client.onError(GatewayErrors.of(failure));
    }

    @Override
    public void onComplete() {
        client.onError(GatewayErrors.of(Code.UNAVAILABLE, "this peer is stopping, or has left the channel"));
    }
}
