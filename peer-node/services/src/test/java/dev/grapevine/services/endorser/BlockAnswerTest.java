package dev.grapevine.services.endorser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.comm.grpc.response.Recipient;
import dev.grapevine.comm.grpc.response.Reservation;
import dev.grapevine.comm.grpc.response.ResponseQueue;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BlockAnswerTest {
    private static final int BLOCK = 1 << 20;

    private final ResponseQueue queue =
            new ResponseQueue(Quota.separate(Account.LARGE_RESPONSES, 2 * BLOCK), check -> {});

    @AutoClose
    private final Context.CancellableContext first = call();

    @AutoClose
    private final Context.CancellableContext second = call();

    private Context.CancellableContext call() {
        ResponseQueue.Call memory = queue.open(new Recipient("host", new Object(), () -> true, why -> {}));
        Context.CancellableContext call =
                Context.ROOT.withValue(Reservation.OF_CALL, memory).withCancellation();
        call.addListener(ended -> memory.close(), Runnable::run);
        return call;
    }

    private CompletableFuture<Response> answer(Context call, int size) {
        return new BlockAnswer(
                        2 * BLOCK,
                        call,
                        Runnable::run,
                        () -> SystemChaincode.success(ByteString.copyFrom(new byte[size])))
                .get();
    }

    @Test
    void aBlockWaitsUntilTheCallBeforeItHasEnded() {
        assertThat(answer(first, BLOCK)).isCompleted();

        CompletableFuture<Response> waiting = answer(second, BLOCK);
        assertThat(waiting).isNotDone();
        assertThat(answer(second, 1_000)).isCompleted();

        first.cancel(null);
        assertThat(waiting.join().getPayload().size()).isEqualTo(BLOCK);
    }

    @Test
    void aCancelledCallStopsWaiting() {
        assertThat(answer(first, BLOCK)).isCompleted();
        CompletableFuture<Response> waiting = answer(second, BLOCK);

        second.cancel(null);

        assertThat(waiting.join().getMessage()).contains("try again");
    }

    @Test
    void aBlockThatNeverFitsIsRefusedWithTheLimit() {
        assertThat(answer(first, BLOCK + 1).join().getMessage()).contains("limit is " + BLOCK);
    }
}
