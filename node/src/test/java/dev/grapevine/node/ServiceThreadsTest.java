package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.node.ServiceThreads.Limits;
import dev.grapevine.node.ServiceThreads.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ServiceThreadsTest {
    private final List<Throwable> escaped = new CopyOnWriteArrayList<>();
    private final List<Object> seen = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();

    private static Limits limits(int processors, Duration brief, int all) {
        return new Limits(List.of(new Stage(processors, brief)), all);
    }

    private ServiceThreads threads(int limit) {
        return threads(limits(1, Duration.ofMillis(1), limit), Thread::new);
    }

    private ServiceThreads threads(Limits limits, ThreadFactory factory) {
        return new ServiceThreads(limits, task -> {
            Thread thread = factory.newThread(task);
            thread.setUncaughtExceptionHandler((failed, failure) -> escaped.add(failure));
            return thread;
        });
    }

    private void finish(ServiceThreads threads) throws InterruptedException {
        threads.shutdown();
        release.complete(true);
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void tasksThatWaitDelayNoOthersBelowTheLimit() throws InterruptedException {
        ServiceThreads threads = threads(3);
        CountDownLatch begun = new CountDownLatch(3);

        IntStream.range(0, 4)
                .forEach(task -> threads.execute(() -> {
                    seen.add(task);
                    begun.countDown();
                    release.join();
                }));

        begun.await();
        assertThat(seen).containsExactlyInAnyOrder(0, 1, 2);
        finish(threads);
        assertThat(seen).endsWith(3);
    }

    @Test
    void aTaskMayWaitForALaterOneEvenAfterAShutdown() throws InterruptedException {
        ServiceThreads threads = threads(2);
        threads.execute(() -> seen.add(release.join()));
        threads.execute(() -> release.complete(true));

        threads.shutdown();

        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThat(seen).containsExactly(true);
    }

    @Test
    void briefTasksShareAThreadForEachProcessor() throws InterruptedException {
        ServiceThreads threads = threads(limits(2, Duration.ofHours(1), 64), Thread::new);

        IntStream.range(0, 100)
                .forEach(task -> threads.execute(() -> {
                    release.join();
                    seen.add(Thread.currentThread());
                }));
        finish(threads);

        assertThat(seen).hasSize(100);
        assertThat(Set.copyOf(seen)).hasSize(2);
    }

    @Test
    void tasksThatOutlastTheFirstStageShareTheThreadsOfTheSecond() throws InterruptedException {
        List<Stage> stages = List.of(new Stage(1, Duration.ZERO), new Stage(3, Duration.ofHours(1)));
        ServiceThreads threads = threads(new Limits(stages, 64), Thread::new);

        IntStream.range(0, 100)
                .forEach(task -> threads.execute(() -> {
                    release.join();
                    seen.add(Thread.currentThread());
                }));
        finish(threads);

        assertThat(seen).hasSize(100);
        assertThat(Set.copyOf(seen)).hasSize(3);
    }

    @Test
    void tasksBeyondTheLimitRunInOrderEvenAfterAShutdown() throws InterruptedException {
        ServiceThreads threads = threads(1);
        threads.execute(release::join);
        IntStream.range(0, 3).forEach(task -> threads.execute(() -> seen.add(task)));

        finish(threads);

        assertThat(seen).containsExactly(0, 1, 2);
        assertThatThrownBy(() -> threads.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void aThreadThatCannotBeMadeCostsNeitherTaskNorPlace() throws InterruptedException {
        AtomicBoolean shortage = new AtomicBoolean();
        ServiceThreads threads = threads(limits(1, Duration.ofMillis(1), 1), task -> {
            if (shortage.getAndSet(false)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return new Thread(task);
        });
        shortage.set(true);

        threads.execute(() -> seen.add(1));
        threads.execute(() -> seen.add(2));
        finish(threads);

        assertThat(seen).containsExactly(1, 2);
    }

    @Test
    void aTaskThatFailsOrIsInterruptedIsReportedAndHarmsNoOther() throws InterruptedException {
        ServiceThreads threads = threads(1);
        OutOfMemoryError failure = new OutOfMemoryError("of the test");
        threads.execute(() -> {
            release.join();
            Thread.currentThread().interrupt();
            throw failure;
        });
        threads.execute(() -> seen.add(Thread.currentThread().isInterrupted()));

        finish(threads);

        assertThat(escaped).containsExactly(failure);
        assertThat(seen).containsExactly(false);
    }
}
