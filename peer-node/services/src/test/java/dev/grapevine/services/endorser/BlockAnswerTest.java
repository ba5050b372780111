package dev.grapevine.services.endorser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import dev.grapevine.services.LargeResponses;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BlockAnswerTest {
    private static final int BLOCK = 1 << 20;

    private final LargeResponses budget =
            new LargeResponses(Quota.separate(Account.LARGE_RESPONSES, 2 * BLOCK), () -> 0);

    @AutoClose
    private final Context.CancellableContext first = Context.ROOT.withCancellation();

    @AutoClose
    private final Context.CancellableContext second = Context.ROOT.withCancellation();

    private CompletableFuture<Response> answer(Context call, int size) {
        return new BlockAnswer(
                        budget, call, Runnable::run, () -> SystemChaincode.success(ByteString.copyFrom(new byte[size])))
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
