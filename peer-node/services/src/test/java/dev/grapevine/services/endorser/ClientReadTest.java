package dev.grapevine.services.endorser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientReadTest {
    private static final long WHOLE_QUOTA = Runtime.getRuntime().maxMemory() / 8;

    private static CompletableFuture<ByteString> answer(Context call, CompletableFuture<Long> size) throws Exception {
        return call.call(() -> ClientRead.answer(size, Long::longValue, any -> ByteString.EMPTY));
    }

    @Test
    void anAnswerIsChargedUntilItsCallHasEnded() throws Exception {
        try (Context.CancellableContext first = Context.ROOT.withCancellation();
                Context.CancellableContext second = Context.ROOT.withCancellation()) {
            CompletableFuture<Long> large = CompletableFuture.completedFuture(WHOLE_QUOTA);
            assertThat(answer(first, large)).isCompleted();

            assertThatThrownBy(answer(second, large)::join).hasMessageContaining("memory quota of " + WHOLE_QUOTA);
            assertThat(answer(second, CompletableFuture.completedFuture(1_000L)))
                    .isCompleted();
            first.cancel(null);
            assertThat(answer(second, large)).isCompleted();
        }
    }

    @Test
    void aCallThatIsStillOpenDoesNotRetainWhatWasRead() throws Exception {
        try (Context.CancellableContext call = Context.ROOT.withCancellation()) {
            WeakReference<Object> found = call.call(() -> {
                CompletableFuture<Object> read = CompletableFuture.completedFuture(new Object());
                ClientRead.answer(read, any -> 0, any -> ByteString.EMPTY).join();
                return new WeakReference<>(read.join());
            });

            System.gc();

            assertThat(found.get()).isNull();
        }
    }

    @Test
    void aReadIsCancelledWithItsCall() throws Exception {
        CompletableFuture<Long> read = new CompletableFuture<>();
        try (Context.CancellableContext call = Context.ROOT.withCancellation()) {
            assertThat(answer(call, read)).isNotDone();
        }

        assertThat(read).isCancelled();
    }
}
