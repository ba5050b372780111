package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.data.watch.StateChange;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test's thread is the listener's executor, so the listener stalls until the test runs its task. */
@Timeout(60)
class MailboxTest {
    private final VirtualTime time = new VirtualTime(1);
    private final ListenerLosses losses = new ListenerLosses(time::nanoTime);
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private <T> Mailbox<T> mailbox(Consumer<T> listener, ListenerBacklog<T> backlog) {
        return new Mailbox<>(tasks::add, listener, backlog, time.director(), losses::add);
    }

    @Test
    void aStalledListenerOfAStateGetsTheNetChanges() throws InterruptedException {
        List<StateChange<Integer>> heard = new ArrayList<>();
        Mailbox<StateChange<Integer>> mailbox = mailbox(heard::add, new ListenerBacklog.Merging<>());
        for (int job = 0; job < 20_000; job++) {
            mailbox.offer(new StateChange<>(job, false, true, job));
            mailbox.offer(new StateChange<>(job, true, false, job));
        }
        mailbox.offer(new StateChange<>("old", true, true, 1));
        mailbox.offer(new StateChange<>("new", false, true, 2));
        mailbox.offer(new StateChange<>("old", true, false, 3));
        mailbox.offer(new StateChange<>("new", true, true, 4));
        tasks.take().run();
        assertThat(heard)
                .hasSize(ListenerBacklog.Merging.UNMERGED + 2)
                .endsWith(new StateChange<>("old", true, false, 3), new StateChange<>("new", false, true, 4));
        assertThat(losses.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 10000", "1048576, 64"})
    void lostEventsAreReportedToTheApplicationAndAsAFinding(long bytes, int room) throws InterruptedException {
        List<Integer> heard = new ArrayList<>();
        List<Long> lost = new ArrayList<>();
        Mailbox<Integer> mailbox = mailbox(heard::add, new ListenerBacklog.Bounded<>(event -> bytes));
        IntStream.range(0, room + 3).forEach(mailbox::offer);
        mailbox.onLoss(lost::add);
        tasks.take().run();
        assertThat(heard).hasSize(room).isSorted();
        assertThat(lost).containsExactly(3L);
        assertThat(mailbox.offer(0)).isTrue();
        assertThat(losses.findings()).extracting(HealthFinding::name).containsExactly("events_lost");
        time.runFor(Duration.ofMinutes(11));
        assertThat(losses.findings()).isEmpty();
    }

    @Test
    void anErrorDoesNotSilenceAListener() throws InterruptedException {
        List<Integer> heard = new ArrayList<>();
        Mailbox<Integer> mailbox = mailbox(
                event -> {
                    heard.add(event);
                    throw new AssertionError("a bug");
                },
                new ListenerBacklog.Bounded<>(event -> 0));
        List.of(1, 2).forEach(mailbox::offer);
        tasks.take().run();
        assertThat(heard).containsExactly(1, 2);
    }

    @Test
    void aBusyListenerLetsTheOthersOnItsExecutorTakeTheirTurns() throws InterruptedException {
        List<String> heard = new ArrayList<>();
        Consumer<String> slow = event -> {
            heard.add(event);
            time.runFor(Duration.ofMillis(50));
        };
        Mailbox<String> busy = mailbox(slow, new ListenerBacklog.Bounded<>(event -> 0));
        List.of("first", "second", "third").forEach(busy::offer);
        Runnable firstTurn = tasks.take();
        tasks.add(() -> heard.add("other"));

        firstTurn.run();
        while (heard.size() < 4) {
            tasks.take().run();
        }

        assertThat(heard).containsExactly("first", "other", "second", "third");
    }
}
