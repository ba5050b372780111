package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.jspecify.annotations.Nullable;

/**
 * One transaction of one chaincode: the peer tells what to do, answers requests one after the other, and gets the result. All that happens in a
 * proposal, calls among chaincodes included, happens on one lane: an end of time must not take away what a request is reading.
 */
public final class Conversation implements ChaincodeStream.Transaction {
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
    private final Queue<ChaincodeMessage> waiting = new ArrayDeque<>();
    private final CompletableFuture<ChaincodeMessage> last = new CompletableFuture<>();
    private boolean calling;
    private Runnable whenOver = () -> {};

    private Conversation(ChaincodeStream stream, Invocation invocation, Calls calls, Executor lane) {
        this.stream = stream;
        this.invocation = invocation;
        this.calls = calls;
        this.lane = lane;
        this.state = new StateRequests(invocation);
    }

    /**
     * Has a chaincode do its part of a transaction.
     *
     * @param lane runs one task at a time, this call among them
     * @return the last message of the chaincode, on the lane; fails with an {@link EndorsementException} if there is none
     */
    public static CompletableFuture<ChaincodeMessage> begin(
            ChaincodeStream stream, Invocation invocation, Calls calls, Deadlines deadlines, Executor lane) {
        Conversation conversation = new Conversation(stream, invocation, calls, lane);
        stream.begin(invocation.channelName(), invocation.proposal().transactionId(), conversation);
        Runnable end = deadlines.begin(
                () -> lane.execute(() -> conversation.fail("timeout expired while executing transaction")));
        conversation.whenOver = end;
        stream.send(conversation
                .message(
                        invocation.input().getIsInit() ? ChaincodeMessage.Type.INIT : ChaincodeMessage.Type.TRANSACTION,
                        invocation.input().toByteString())
                .setProposal(invocation.proposal().signed())
                .build());
        return conversation.last;
    }

    private ChaincodeMessage.Builder message(ChaincodeMessage.Type type, ByteString payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload)
                .setTxid(invocation.proposal().transactionId())
                .setChannelId(invocation.channelName());
    }

    @Override
    public void receive(ChaincodeMessage message) {
        lane.execute(() -> take(message));
    }

    @Override
    public void lost() {
        lane.execute(() -> fail(ChaincodeStream.TERMINATED));
    }

    private void take(ChaincodeMessage message) {
        if (last.isDone()) {
            return;
        }
        if (message.getType() == ChaincodeMessage.Type.COMPLETED || message.getType() == ChaincodeMessage.Type.ERROR) {
            finish();
            last.complete(message);
        } else if (calling) {
            // A chaincode with threads of its own can ask before it has the answer to its last request.
            waiting.add(message);
        } else {
            answer(message);
        }
    }

    private void answer(ChaincodeMessage request) {
        try {
            if (request.getType() == ChaincodeMessage.Type.INVOKE_CHAINCODE) {
                call(request);
            } else {
                reply(state.answer(request.getType(), request.getPayload()));
            }
        } catch (EndorsementException e) {
            stream.send(StateRequests.failure(request, e.text()));
        }
    }

    private void reply(ByteString payload) {
        stream.send(message(ChaincodeMessage.Type.RESPONSE, payload).build());
    }

    private void call(ChaincodeMessage request) {
        ChaincodeSpec callee = StateRequests.parse(request.getPayload(), ChaincodeSpec.getDefaultInstance());
        CompletableFuture<ChaincodeMessage> answer = calls.call(callee, invocation);
        calling = true;
        CompletableFuture<ChaincodeMessage> unused =
                answer.whenComplete((said, failure) -> returned(request, said, failure));
    }

    private void returned(ChaincodeMessage request, @Nullable ChaincodeMessage answer, @Nullable Throwable failure) {
        calling = false;
        if (last.isDone()) {
            return;
        }
        if (answer == null) {
            stream.send(StateRequests.failure(request, EndorsementException.text(failure)));
        } else {
            reply(answer.toByteString());
        }
        while (!calling && !waiting.isEmpty()) {
            take(waiting.remove());
        }
    }

    private void fail(String why) {
        if (!last.isDone()) {
            finish();
            last.completeExceptionally(new EndorsementException("error sending: " + why));
        }
    }

    private void finish() {
        stream.finish(invocation.channelName(), invocation.proposal().transactionId());
        state.close();
        waiting.clear();
        whenOver.run();
    }
}
