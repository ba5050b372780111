package dev.grapevine.laboratory.bench.rig;

import com.google.common.base.Throwables;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Starts the turns of one workload, from the calling thread and in equal shares at all gateways. No turn is retried. */
public final class Load implements AutoCloseable {
    public static final int FIRST_CLIENTS = 200;

    /** The number of clients follows the p99 with a delay, so it aims at less than the limit of 2 s. */
    private static final double AIM_MILLIS = 1700;

    private static final Duration STEP = Duration.ofSeconds(2);
    private static final Duration TICK = Duration.ofMillis(5);

    private final Turn workload;
    private final List<Lane> lanes;
    private final AtomicLong turns;
    private final int mostClients;
    private final Tally failures = new Tally();
    private int clients;
    private volatile Tally tally = new Tally();

    /** The calls that a client makes in one turn. */
    @FunctionalInterface
    public interface Turn {
        /** Starts the turn with this number. The result is the nanoseconds from the endorsement to the commit, or of a turn without a transaction. */
        CompletableFuture<Long> start(AsyncGateway gateway, long turn);
    }

    private record Lane(AsyncGateway gateway, AtomicInteger inFlight) {}

    /** @param turns numbers the turns of all loads on one ledger */
    public Load(Turn workload, List<AsyncGateway> gateways, AtomicLong turns, int firstClients, int mostClients) {
        this.workload = workload;
        this.lanes = gateways.stream()
                .map(gateway -> new Lane(gateway, new AtomicInteger()))
                .toList();
        this.turns = turns;
        this.mostClients = mostClients;
        this.clients = Math.min(firstClients, mostClients);
    }

    /** Keeps as many turns in flight as the limit for the p99 allows. A further call continues with the number that this one has found. */
    public Tally saturate(Duration time) {
        tally = new Tally();
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            int before = tally.successes();
            repeat(during(Math.min(left, STEP.toNanos())), () -> lanes.forEach(this::fill));
            tally.p99After(before)
                    .ifPresent(p99 -> clients = Math.max(lanes.size(), nextClients(clients, p99, mostClients)));
        }
        return tally;
    }

    /** At saturation, the delay is proportional to the number of clients. One step at most halves or doubles that number. */
    public static int nextClients(int clients, double p99Millis, int most) {
        return (int) Math.min(most, Math.ceil(clients * Math.max(0.5, Math.min(2, AIM_MILLIS / p99Millis))));
    }

    private void fill(Lane lane) {
        for (int free = clients / lanes.size() - lane.inFlight().get(); free > 0; free--) {
            start(lane);
        }
    }

    /** Starts turns at a fixed rate, however long they take. */
    public Tally offer(double perSecond, Duration time) {
        return offerWhile(perSecond, during(time.toNanos()));
    }

    /** Starts so many turns at a fixed rate. */
    public void offer(double perSecond, int count) {
        long first = System.nanoTime();
        for (int turn = 0; turn < count; turn++) {
            Await.moment(first + (long) (turn * 1e9 / perSecond));
            start(lanes.get(turn % lanes.size()));
        }
    }

    public Tally offerWhile(double perSecond, BooleanSupplier goesOn) {
        tally = new Tally();
        long start = System.nanoTime();
        long first = turns.get();
        repeat(goesOn, () -> {
            long due = first + (long) ((System.nanoTime() - start) * perSecond / 1e9);
            while (turns.get() < due) {
                start(lanes.get((int) (turns.get() % lanes.size())));
            }
        });
        return tally;
    }

    /** Starts so many turns at once, and waits for all of them. */
    public Tally burst(int count) {
        tally = new Tally();
        for (int turn = 0; turn < count; turn++) {
            start(lanes.get(turn % lanes.size()));
        }
        close();
        return tally;
    }

    private static BooleanSupplier during(long nanos) {
        long start = System.nanoTime();
        return () -> System.nanoTime() - start < nanos;
    }

    private static void repeat(BooleanSupplier goesOn, Runnable tick) {
        while (goesOn.getAsBoolean()) {
            tick.run();
            Await.elapse(TICK);
        }
    }

    private void start(Lane lane) {
        long start = System.nanoTime();
        lane.inFlight().incrementAndGet();
        CompletableFuture<?> unused = workload.start(lane.gateway(), turns.getAndIncrement())
                .whenComplete((nanos, failure) -> {
                    if (failure == null) {
                        tally.succeeded(nanos);
                    } else {
                        failures.failed(
                                System.nanoTime() - start,
                                String.valueOf(Throwables.getRootCause(failure).getMessage()));
                    }
                    lane.inFlight().decrementAndGet();
                });
    }

    /** Returns the failures of the whole load, so that none is lost before or after a measured period. */
    public Tally failures() {
        return failures;
    }

    public int clients() {
        return clients;
    }

    public int inFlight() {
        return lanes.stream().mapToInt(lane -> lane.inFlight().get()).sum();
    }

    /** Waits for the turns in flight. */
    @Override
    public void close() {
        Await.until("the calls have not ended", () -> inFlight() == 0);
    }
}
