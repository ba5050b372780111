package dev.grapevine.chaincode.conversation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Scans on one core, in virtual time. The core takes their turns in the order in which they become ready. */
class LongQueriesTest {
    private static final int FREE_PLACES = 4;
    private static final Duration SCAN = Duration.ofMillis(200);

    private enum Outcome {
        RUNNING,
        FINISHED,
        REFUSED,
        EXPIRED
    }

    private final Queue<Scan> ready = new ArrayDeque<>();
    private final List<Scan> scans = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private LongQueries queries = new LongQueries(FREE_PLACES, () -> now.toNanos());

    private final class Scan {
        final Duration began = now;
        final Duration time;
        final LongQueries.Ticket ticket;
        Duration left;
        Duration took = Duration.ZERO;
        /** A shorter step is a batch of a range, which ends its request. */
        Duration step = LongQueries.TURN;

        Outcome outcome = Outcome.RUNNING;

        Scan(Duration work, Duration time) {
            this.left = work;
            this.time = time;
            this.ticket = queries.ticket(time);
        }

        void takeTurn() {
            try {
                if (now.minus(began).compareTo(time) > 0) {
                    end(Outcome.EXPIRED);
                } else if (ticket.run(this::search)) {
                    end(Outcome.FINISHED);
                } else {
                    ready.add(this);
                }
            } catch (RetryLaterException e) {
                CompletableFuture<Void> unused = e.ready().thenRun(() -> ready.add(this));
            } catch (ReadRefusedException e) {
                end(Outcome.REFUSED);
            }
        }

        boolean search() {
            now = now.plus(step);
            left = left.minus(step);
            if (!left.isZero() && step.equals(LongQueries.TURN)) {
                throw new RetryLaterException("the scan yields", CompletableFuture.completedFuture(true));
            }
            return left.isZero();
        }

        void end(Outcome how) {
            ready.remove(this);
            outcome = how;
            took = now.minus(began);
            ticket.close();
        }
    }

    private Scan start(Duration work, Duration time) {
        Scan scan = new Scan(work, time);
        scans.add(scan);
        ready.add(scan);
        return scan;
    }

    private void burst(int count, Duration work, Duration time) {
        for (int scan = 0; scan < count; scan++) {
            Scan unused = start(work, time);
        }
    }

    private void runUntil(Duration end) {
        while (!ready.isEmpty() && now.compareTo(end) < 0) {
            ready.remove().takeTurn();
        }
    }

    private void runToTheEnd() {
        runUntil(Duration.ofDays(1));
        assertThat(with(Outcome.RUNNING)).isEmpty();
    }

    private List<Scan> with(Outcome outcome) {
        return scans.stream().filter(scan -> scan.outcome == outcome).toList();
    }

    @Test
    void ofABurstTheOldestFinishAndTheOthersAreRefusedInTime() {
        burst(400, SCAN, Duration.ofSeconds(30));

        runToTheEnd();

        assertThat(with(Outcome.EXPIRED)).isEmpty();
        assertThat(with(Outcome.FINISHED)).hasSizeGreaterThan(35).startsWith(scans.get(0));
        assertThat(with(Outcome.REFUSED)).allMatch(scan -> scan.took.toSeconds() < 15);
    }

    @Test
    void withEqualSharesNoScanOfThatBurstWouldFinish() {
        queries = new LongQueries(Integer.MAX_VALUE, () -> now.toNanos());
        burst(400, SCAN, Duration.ofSeconds(30));

        runToTheEnd();

        assertThat(with(Outcome.EXPIRED)).hasSize(400);
    }

    @Test
    void twiceTheCapacityLeavesFourFifthsOfIt() {
        Duration period = Duration.ofMinutes(2);
        for (Duration next = Duration.ZERO; next.compareTo(period) < 0; next = next.plus(SCAN.dividedBy(2))) {
            runUntil(next);
            Scan unused = start(SCAN, Duration.ofSeconds(5));
        }

        assertThat(with(Outcome.EXPIRED)).isEmpty();
        assertThat(with(Outcome.FINISHED).size()).isGreaterThanOrEqualTo((int) (0.8 * period.dividedBy(SCAN)));
    }

    @Test
    void aBurstThatFitsTwoThirdsOfItsTimeIsServedWhole() {
        burst(100, SCAN, Duration.ofSeconds(30));

        runToTheEnd();

        assertThat(with(Outcome.FINISHED).size()).isEqualTo(100);
    }

    @Test
    void aShortQueryPassesTheLongOnesInAllFreePlaces() {
        burst(FREE_PLACES + 1, Duration.ofSeconds(5), Duration.ofSeconds(60));
        runUntil(Duration.ofSeconds(1));
        Scan brief = start(Duration.ofMillis(50), Duration.ofSeconds(5));

        runToTheEnd();

        assertThat(brief.outcome).isEqualTo(Outcome.FINISHED);
        assertThat(brief.took).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void smallBatchesOfARangeDoNotEachWaitForATurn() {
        burst(FREE_PLACES + 1, Duration.ofSeconds(20), Duration.ofMinutes(10));
        runUntil(Duration.ofSeconds(1));
        for (int range = 0; range < 100; range++) {
            start(Duration.ofMillis(20), Duration.ofSeconds(30)).step = Duration.ofNanos(400_000);
        }

        runToTheEnd();

        assertThat(with(Outcome.FINISHED).size()).isEqualTo(scans.size());
    }

    @Test
    void aQueryThatHasWaitedForMemoryUsesItAtOnce() {
        burst(FREE_PLACES + 3, Duration.ofSeconds(20), Duration.ofMinutes(10));
        runUntil(Duration.ofSeconds(1));
        LongQueries.Ticket ticket = queries.ticket(Duration.ofSeconds(30));

        assertThatThrownBy(() -> ticket.run(() -> {
                    now = now.plus(LongQueries.TURN);
                    throw new RetryLaterException("others hold the memory", new CompletableFuture<>());
                }))
                .hasMessage("others hold the memory");

        assertThat(ticket.run(() -> "read")).isEqualTo("read");
    }

    @Test
    void transactionsThatHangInAllFreePlacesStopNoOthers() {
        burst(FREE_PLACES, Duration.ofSeconds(5), Duration.ofSeconds(60));
        runUntil(Duration.ofSeconds(1));
        ready.clear();
        burst(10, SCAN, Duration.ofSeconds(30));

        runUntil(Duration.ofSeconds(30));

        assertThat(with(Outcome.FINISHED)).hasSize(10);
    }

    @Test
    void aTransactionThatEndsInAnyStatePassesOnItsPlaceAndItsTurn() {
        for (int victim = 0; victim < 8; victim++) {
            for (int turns = 1; turns < 40; turns++) {
                scans.clear();
                burst(8, SCAN, Duration.ofSeconds(30));
                runUntil(now.plus(LongQueries.TURN.multipliedBy(turns)));

                scans.get(victim).end(Outcome.EXPIRED);
                runToTheEnd();

                assertThat(with(Outcome.FINISHED)).hasSize(7);
            }
        }
    }
}
