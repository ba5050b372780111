package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.time.EventLoop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class LoopCallsTest {
    @Test
    void whoeverWaitsForATaskLearnsOfAMissingClassAtOnceAndSoDoesTheLoop() {
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        Error missing = new NoClassDefFoundError("io/grpc/Channel");
        try (EventLoop loop = new EventLoop("loop", Runnable::run, reported::add)) {
            LoopCalls calls = new LoopCalls(loop);

            CompletableFuture<Object> call = calls.call(() -> {
                throw missing;
            });

            assertThatThrownBy(call::join).hasCause(missing);
            calls.await(() -> assertThat(reported).containsExactly(missing));
        }
    }
}
