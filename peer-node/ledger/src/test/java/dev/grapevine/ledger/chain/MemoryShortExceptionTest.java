package dev.grapevine.ledger.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class MemoryShortExceptionTest {
    @Test
    void aReadIsRepeatedUntilThereIsMemory() {
        Iterator<CompletableFuture<String>> attempts = List.of(
                        CompletableFuture.<String>failedFuture(new MemoryShortException("no room")),
                        CompletableFuture.completedFuture("block"))
                .iterator();

        assertThat(MemoryShortException.retrying(attempts::next).join()).isEqualTo("block");
    }

    @Test
    void anotherFailureEndsTheReadAtOnce() {
        CompletableFuture<String> read = MemoryShortException.retrying(() -> {
            throw new RejectedExecutionException("busy");
        });

        assertThat(read).isDone();
        assertThatThrownBy(read::join).hasCauseInstanceOf(RejectedExecutionException.class);
    }
}
