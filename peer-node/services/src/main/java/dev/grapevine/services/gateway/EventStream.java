package dev.grapevine.services.gateway;

import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.services.LargeResponses;
import dev.grapevine.services.deliver.AuthorisedReader;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Status.Code;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.jspecify.annotations.Nullable;

/**
 * One client's chaincode events: a response for each block that has any. Reads no further than the client does. A large response that finds no
 * room is dropped, and its block is read again when its turn has come.
 */
final class EventStream implements Flow.Subscriber<CommittedBlock> {
    private final ServerCallStreamObserver<ChaincodeEventsResponse> client;
    private final EventSelection selection;
    private final AuthorisedReader reader;
    private final LongFunction<Flow.Publisher<CommittedBlock>> chain;
    private final LargeResponses budget;
    /** Whether the next block is to be asked for when the client has room again. */
    private final AtomicBoolean isWaiting = new AtomicBoolean();

    private volatile Flow.@Nullable Subscription blocks;
    /** The charge for the response that is being read again or sent. */
    private volatile LargeResponses.@Nullable Turn turn;

    EventStream(
            ServerCallStreamObserver<ChaincodeEventsResponse> client,
            EventSelection selection,
            AuthorisedReader reader,
            LongFunction<Flow.Publisher<CommittedBlock>> chain,
            LargeResponses budget) {
        this.client = client;
        this.selection = selection;
        this.reader = reader;
        this.chain = chain;
        this.budget = budget;
    }

    /** Must be called before the call's method returns. */
    void watchClient() {
        client.setOnReadyHandler(this::proceed);
        client.setOnCancelHandler(this::cancel);
    }

    void readFrom(long number) {
        chain.apply(number).subscribe(this);
    }

    private boolean takeTurn(int bytes) {
        if (bytes >= LargeResponses.CHARGED && turn == null) {
            turn = budget.begin(bytes, LargeResponses.longestTurn(bytes)).orElse(null);
            return turn != null;
        }
        return true;
    }

    private void awaitTurn(long number, int bytes) {
        LargeArrays.retryLater(() -> {
            if (client.isCancelled()) {
                return;
            }
            if (takeTurn(bytes)) {
                readFrom(number);
            } else {
                awaitTurn(number, bytes);
            }
        });
    }

    private void endTurn() {
        LargeResponses.Turn current = turn;
        turn = null;
        if (current != null) {
            current.end();
        }
    }

    private void cancel() {
        endTurn();
        Flow.Subscription current = blocks;
        if (current != null) {
            current.cancel();
        }
    }

    private void proceed() {
        Flow.Subscription current = blocks;
        if (current != null && client.isReady() && isWaiting.getAndSet(false)) {
            endTurn();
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
            cancel();
        } else if (turn != null) {
            subscription.request(1);
        } else {
            next();
        }
    }

    @Override
    public void onNext(CommittedBlock block) {
        ChaincodeEventsResponse events;
        try {
            events = selection.of(block);
        } catch (NoStateException undecided) {
            end(GatewayErrors.of(undecided));
            return;
        }
        if (events.getEventsCount() > 0) {
            if (!reader.mayStay()) {
                end(GatewayErrors.of(Code.PERMISSION_DENIED, "the client may no longer read the channel's events"));
                return;
            }
            if (!takeTurn(events.getSerializedSize())) {
                cancel();
                awaitTurn(block.number(), events.getSerializedSize());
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
        client.onError(GatewayErrors.channelClosed());
    }
}
