package dev.grapevine.laboratory.bench.availability;

import com.google.common.base.Throwables;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** The gateway clients of both organisations. They start calls at a fixed rate, however long earlier calls take, and never retry. */
final class Clients implements AutoCloseable {
    private final List<Peer> peers;
    private final Duration endorseDeadline;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<CompletableFuture<Call>> started = new CopyOnWriteArrayList<>();
    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private final ScheduledFuture<?> ticks;

    Clients(List<Peer> peers, double rate, Duration endorseDeadline) {
        this.peers = peers;
        this.endorseDeadline = endorseDeadline;
        this.ticks = timer.scheduleAtFixedRate(
                this::startCall, 0, (long) (TimeUnit.SECONDS.toNanos(1) / rate), TimeUnit.NANOSECONDS);
    }

    /** The peers take turns, and each gets public and private writes alternately. */
    private void startCall() {
        int turn = started.size() % peers.size();
        int round = started.size() / peers.size();
        started.add(write(peers.get(turn), (turn + round) % 2 == 0 ? LoadChaincode.PUBLIC : LoadChaincode.PRIVATE));
    }

    /** Returns the calls before the oldest one that is still in flight. After {@link #close}, these are all calls. */
    List<Call> calls() {
        return started.stream()
                .takeWhile(CompletableFuture::isDone)
                .map(CompletableFuture::join)
                .toList();
    }

    /** Returns the transaction IDs of the successful calls. */
    Set<String> committed() {
        return Set.copyOf(committed);
    }

    /** Starts no more calls, and waits for those in flight. */
    @Override
    public void close() {
        try {
            CompletableFuture.runAsync(() -> ticks.cancel(false), timer).join();
            started.forEach(CompletableFuture::join);
        } finally {
            timer.shutdownNow();
        }
    }

    /** The three requests of a write stay with one peer while it is ready, and otherwise go to the other peer of its organisation. */
    private CompletableFuture<Call> write(Peer first, String function) {
        long start = System.nanoTime();
        AtomicReference<Optional<Peer>> receiver = new AtomicReference<>(Optional.of(first));
        Function<String, Connection> route =
                method -> receiver.updateAndGet(last -> last.flatMap(peer -> peer.orSubstitute(peers)))
                        .orElseThrow(() -> new CommandFailure(method + ": no peer of the organisation is ready"))
                        .backend()
                        .connection();
        return AsyncGateway.transact(route, endorseDeadline, () -> {}, function)
                .thenAccept(committed::add)
                .handle((done, failure) -> new Call(
                        function,
                        Objects.requireNonNull(receiver.get()).map(Peer::name).orElse(""),
                        start,
                        System.nanoTime(),
                        Optional.ofNullable(failure).map(Clients::inOneLine)));
    }

    private static String inOneLine(Throwable failure) {
        return String.valueOf(Throwables.getRootCause(failure).getMessage()).replaceAll("\\s*\\n\\s*", "; ");
    }
}
