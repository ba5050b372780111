package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.LoadChaincode;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** The gateway clients of both organisations. They start calls at a fixed rate, however long earlier calls take, and never retry. */
final class Clients implements AutoCloseable {
    // These are the deadlines of the applications in fabric-samples.
    private static final Duration SUBMIT = Duration.ofSeconds(5);
    private static final Duration COMMIT_STATUS = Duration.ofSeconds(60);

    private final List<Peer> peers;
    private final Duration endorseDeadline;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newCachedThreadPool();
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
        Write write =
                new Write(peers.get(turn), (turn + round) % 2 == 0 ? LoadChaincode.PUBLIC : LoadChaincode.PRIVATE);
        started.add(CompletableFuture.supplyAsync(write::run, threads));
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
            threads.shutdownNow();
        }
    }

    /** The three requests of a write stay with one peer while it is ready, and otherwise go to the other peer of its organisation. */
    private final class Write {
        private final long start = System.nanoTime();
        private final String function;
        private Peer peer;
        private String receiver = "";

        Write(Peer peer, String function) {
            this.peer = peer;
            this.function = function;
        }

        Call run() {
            Optional<String> failure;
            try {
                GatewayClient.Endorsed endorsed = request(
                        "Endorse",
                        endorseDeadline,
                        gateway -> gateway.endorse(
                                GatewayClient.Call.of(LoadChaincode.NAME, List.of(function)), List.of()));
                String id = request("Submit", SUBMIT, gateway -> {
                    gateway.submit(endorsed);
                    return endorsed.id();
                });
                TxValidationCode code = request("CommitStatus", COMMIT_STATUS, gateway -> gateway.status(id))
                        .getResult();
                failure = code == TxValidationCode.VALID ? Optional.empty() : Optional.of("CommitStatus: " + code);
                if (failure.isEmpty()) {
                    committed.add(id);
                }
            } catch (CommandFailure e) {
                failure = Optional.of(String.valueOf(e.getMessage())
                        .replaceFirst("; check --peer.*", "")
                        .replaceAll("\\s*\\n\\s*", "; "));
            }
            return new Call(function, receiver, start, System.nanoTime(), failure);
        }

        private <T> T request(String method, Duration deadline, Function<GatewayClient, T> request) {
            receiver = "";
            peer = peer.orSubstitute(peers)
                    .orElseThrow(() -> new CommandFailure(method + ": no peer of the organisation is ready"));
            receiver = peer.name();
            Context.CancellableContext context =
                    Context.current().withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS, timer);
            Context outer = context.attach();
            try {
                return request.apply(peer.backend().gateway());
            } catch (CommandFailure e) {
                throw new CommandFailure(method + ": " + e.getMessage());
            } finally {
                context.detachAndCancel(outer, null);
            }
        }
    }
}
