package dev.grapevine.comm.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.comm.grpc.NettyThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BuffersTest {
    @Test
    void areTakenFromAPool() {
        assertThat(Buffers.ALL.metric().numDirectArenas()).isPositive();
    }

    @Test
    void tellWhoLooksAfterTheThreadThatThereIsNoMemoryLeft() {
        CompletableFuture<Throwable> told = new CompletableFuture<>();
        try (NettyThreads threads = NettyThreads.create(1, (thread, failure) -> told.complete(failure))) {
            var allocated = threads.group().submit(() -> Buffers.ALL.directBuffer(Integer.MAX_VALUE));

            assertThat(told.orTimeout(10, TimeUnit.SECONDS).join()).isInstanceOf(OutOfMemoryError.class);
            assertThatThrownBy(allocated::get).hasCauseInstanceOf(OutOfMemoryError.class);
        }
    }
}
