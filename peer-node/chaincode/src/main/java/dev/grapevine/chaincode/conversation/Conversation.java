package dev.grapevine.chaincode.conversation;

import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_EXECUTE_TIMEOUTS;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_SHIM_REQUESTS_COMPLETED;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_SHIM_REQUESTS_RECEIVED;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_SHIM_REQUEST_DURATION;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One transaction of one chaincode: the peer sends the call, answers the chaincode's requests one after the other, and gets the result. All
 * work of a proposal, calls among chaincodes included, runs on one lane, so that a timeout never closes the snapshot that a request is reading.
 *
 * <p>Every request gets one response, however the transaction ends: a shim waits for it without a timeout, on one of its few threads.
 */
public final class Conversation implements ChaincodeStream.Transaction {
    private static final Logger log = LoggerFactory.getLogger(Conversation.class);

    /** Fabric's reason for refusing a request of a transaction that is over. */
    private static final String OVER = "no ledger context";

    /** Runs a chaincode that another chaincode calls. */
    @FunctionalInterface
    public interface Calls {
        /** Completes with the last message of the callee; fails with an {@link EndorsementException}. */
        CompletableFuture<ChaincodeMessage> call(ChaincodeSpec callee, Invocation caller);
    }

    private final ChaincodeStream stream;
    private final Invocation invocation;
    private final Calls calls;
    private final Executor lane;
    private final StateRequests state;
    /** The requests without a response; the first one is being served. A chaincode with threads of its own can have several. */
    private final Queue<ChaincodeMessage> unanswered = new ArrayDeque<>();

    private final CompletableFuture<ChaincodeMessage> last = new CompletableFuture<>();
    /** Whether the lane has a task that ends the transaction. A query that holds up the lane then stops. */
    private volatile boolean ending;

    private boolean parked;
    private boolean hasCalled;
    private boolean hasLogged;
    private Optional<CompletableFuture<?>> backlog = Optional.empty();
    private Runnable stopTimer = () -> {};

    private Conversation(ChaincodeStream stream, Invocation invocation, Calls calls, Executor lane) {
        this.stream = stream;
        this.invocation = invocation;
        this.calls = calls;
        this.lane = lane;
        this.state = new StateRequests(invocation, stream.longQueries(), () -> ending);
    }

    /**
     * Has a chaincode do its part of a transaction.
     *
     * @param lane runs one task at a time, this call among them
     */
    public static Conversation begin(
            ChaincodeStream stream, Invocation invocation, Calls calls, Deadlines deadlines, Executor lane) {
        Conversation conversation = new Conversation(stream, invocation, calls, lane);
        stream.begin(invocation.channelName(), invocation.proposal().transactionId(), conversation);
        stream.listener().calling(stream, invocation);
        conversation.stopTimer = deadlines.begin(() -> conversation.end(conversation::timeOut));
        conversation.proceed();
        return conversation;
    }

    private void sendCall() {
        hasCalled = true;
        send(message(
                        invocation.input().getIsInit() ? ChaincodeMessage.Type.INIT : ChaincodeMessage.Type.TRANSACTION,
                        invocation.input().toByteString())
                .setProposal(invocation.proposal().signed())
                .build());
    }

    private ChaincodeMessage.Builder message(ChaincodeMessage.Type type, ByteString payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload)
                .setTxid(invocation.proposal().transactionId())
                .setChannelId(invocation.channelName());
    }

    /** A message stays charged until the proposal is answered, since the simulator keeps the keys and values in it. */
    @Override
    public void receive(ChaincodeMessage message) {
        try {
            long unused = invocation.memory().charge(message.getSerializedSize());
            lane.execute(() -> take(message));
        } catch (MemoryAccount.ExceededException e) {
            // The lane may be busy for a while, and a flood must not queue one task for each message meanwhile.
            stream.finish(invocation.channelName(), invocation.proposal().transactionId());
            end(() -> fail(EndorsementException.text(e)));
            turnAway(message, EndorsementException.text(e));
        }
    }

    @Override
    public void lost() {
        end(() -> fail(ChaincodeStream.TERMINATED));
    }

    private void end(Runnable task) {
        lane.execute(task);
        ending = true;
    }

    private static boolean isLast(ChaincodeMessage message) {
        return message.getType() == ChaincodeMessage.Type.COMPLETED || message.getType() == ChaincodeMessage.Type.ERROR;
    }

    private void turnAway(ChaincodeMessage message, String why) {
        if (!isLast(message)) {
            stream.send(StateRequests.failure(message, why));
        }
    }

    private void take(ChaincodeMessage message) {
        if (last.isDone() || !hasCalled) {
            turnAway(message, OVER);
        } else if (isLast(message)) {
            stream.answered(true);
            finish(OVER);
            last.complete(message);
        } else {
            unanswered.add(message);
            proceed();
        }
    }

    /** While the chaincode has a backlog, a further message would only wait behind it and take memory, so it is not built yet. */
    private void proceed() {
        while (!parked && (!hasCalled || !unanswered.isEmpty())) {
            backlog = stream.backlog();
            if (backlog.isPresent()) {
                park(backlog.get(), () -> {});
            } else if (hasCalled) {
                answer(unanswered.element());
            } else {
                sendCall();
            }
        }
    }

    private void answer(ChaincodeMessage request) {
        long begun = System.nanoTime();
        CHAINCODE_SHIM_REQUESTS_RECEIVED
                .in(
                        stream.meters(),
                        request.getType().name(),
                        invocation.channelName(),
                        stream.id().text())
                .increment();
        serve(request, begun);
    }

    private void serve(ChaincodeMessage request, long begun) {
        try {
            if (request.getType() == ChaincodeMessage.Type.INVOKE_CHAINCODE) {
                call(request, begun);
            } else {
                reply(request, state.answer(request.getType(), request.getPayload()), begun);
            }
        } catch (RetryLaterException e) {
            park(e.ready(), () -> serve(request, begun));
        } catch (EndorsementException e) {
            refuse(request, e.text(), e.withoutPrivateData(), begun);
        } catch (MemoryAccount.ExceededException | ReadRefusedException e) {
            // The chaincode must not go on as if a key were missing, when the ledger has been closed for example.
            if (ending) {
                parked = true;
            } else {
                fail(EndorsementException.text(e));
            }
        } catch (RuntimeException e) {
            log.error("Cannot serve a shim request: chaincode={}", invocation.chaincode(), e);
            fail("this peer has failed at " + request.getType() + ": " + e);
        }
    }

    /** Lets all requests wait without holding a thread. */
    private void park(CompletableFuture<?> ready, Runnable first) {
        parked = true;
        CompletableFuture<?> unused = ready.whenComplete((done, failure) -> lane.execute(() -> {
            parked = false;
            if (!last.isDone()) {
                first.run();
                proceed();
            }
        }));
    }

    private void reply(ChaincodeMessage request, ByteString payload, long begun) {
        if (send(message(ChaincodeMessage.Type.RESPONSE, payload).build())) {
            unanswered.remove();
            count(request, true, begun);
        }
    }

    /** Fails the transaction, and returns false, if there is no room for the message. */
    private boolean send(ChaincodeMessage message) {
        boolean sent = stream.offer(message);
        if (!sent) {
            fail(EndorsementException.text(new MemoryAccount.ExceededException(stream.id(), /* isTemporary= */ true)));
        }
        return sent;
    }

    /** The Java shim hides the text of an error from the contract, so the log has the first error of each transaction. */
    private void refuse(ChaincodeMessage request, String why, String logged, long begun) {
        unanswered.remove();
        stream.send(StateRequests.failure(request, why));
        count(request, false, begun);
        if (!hasLogged) {
            hasLogged = true;
            log.info(
                    "Refused a shim request: type={} chaincode={} transaction={} reason={}",
                    request.getType(),
                    invocation.chaincode(),
                    request.getTxid(),
                    logged);
        }
    }

    private void count(ChaincodeMessage request, boolean success, long begun) {
        String type = request.getType().name();
        String channel = invocation.channelName();
        String chaincode = stream.id().text();
        String succeeded = Boolean.toString(success);
        CHAINCODE_SHIM_REQUESTS_COMPLETED
                .in(stream.meters(), type, channel, chaincode, succeeded)
                .increment();
        CHAINCODE_SHIM_REQUEST_DURATION
                .in(stream.meters(), type, channel, chaincode, succeeded)
                .observe((System.nanoTime() - begun) / 1e9);
    }

    private void call(ChaincodeMessage request, long begun) {
        ChaincodeSpec callee = state.parseList(request.getPayload(), ChaincodeSpec.getDefaultInstance());
        CompletableFuture<ChaincodeMessage> answer = calls.call(callee, invocation);
        parked = true;
        CompletableFuture<ChaincodeMessage> unused =
                answer.whenComplete((said, failure) -> lane.execute(() -> returned(request, said, failure, begun)));
    }

    private void returned(
            ChaincodeMessage request, @Nullable ChaincodeMessage answer, @Nullable Throwable failure, long begun) {
        parked = false;
        if (last.isDone()) {
            return;
        }
        if (answer == null) {
            refuse(request, EndorsementException.text(failure), EndorsementException.text(failure), begun);
        } else {
            reply(request, answer.toByteString(), begun);
        }
        proceed();
    }

    private void timeOut() {
        if (!last.isDone()) {
            stream.answered(false);
            CHAINCODE_EXECUTE_TIMEOUTS.in(stream.meters(), stream.id().text()).increment();
            fail(ChaincodeStream.TIMEOUT);
        }
    }

    /** Ends the transaction without the chaincode's answer, unless it has ended. On the lane. */
    public void fail(String why) {
        if (!last.isDone()) {
            stream.failures().add(invocation.chaincode(), invocation.proposal().transactionId(), why);
            finish(why);
            last.completeExceptionally(new EndorsementException("error sending: " + why));
        }
    }

    /** Completes with the last message of the chaincode, on the lane; fails with an {@link EndorsementException} if no last message comes. */
    public CompletableFuture<ChaincodeMessage> last() {
        return last;
    }

    /** @param why what the requests that are still open are told */
    private void finish(String why) {
        stream.finish(invocation.channelName(), invocation.proposal().transactionId());
        unanswered.forEach(request -> turnAway(request, why));
        unanswered.clear();
        backlog.ifPresent(waiting -> waiting.cancel(false));
        state.close();
        stopTimer.run();
    }
}
