package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PushWriterTest {
    private static final int BLOCKS = 1000;

    /** A peer that catches up examines thousands of blocks, and an endorser waits only three seconds for its acknowledgement. */
    @Test
    void aPushWaitsForNoneOfTheBlocksThatAreQueuedAroundIt() throws InterruptedException {
        List<String> events = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> queued = new CompletableFuture<>();
        CountDownLatch examined = new CountDownLatch(BLOCKS);
        try (PushWriter writer = new PushWriter("lab", () -> () -> events.add("sync"))) {
            writer.add(() -> begun.complete(true) && queued.join(), false, (result, failure) -> {});
            begun.join();
            for (int number = 0; number < BLOCKS; number++) {
                String block = "block " + number;
                writer.add(() -> events.add(block), false, (result, failure) -> examined.countDown());
                if (number == BLOCKS / 2) {
                    writer.add(() -> events.add("push"), true, (result, failure) -> events.add("acknowledgement"));
                }
            }
            queued.complete(true);
            examined.await();
        }

        assertThat(events.subList(0, 3)).containsExactly("push", "sync", "acknowledgement");
        assertThat(events.subList(3, events.size()))
                .isEqualTo(IntStream.range(0, BLOCKS)
                        .mapToObj(number -> "block " + number)
                        .toList());
    }
}
