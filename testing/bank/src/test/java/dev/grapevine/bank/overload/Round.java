package dev.grapevine.bank.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.bank.network.BlockSource;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Concurrently;
import dev.grapevine.bank.network.MemoryReport;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.network.SlowLine;
import dev.grapevine.node.Await;
import io.grpc.CallOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;

/** One seed: some loads run while some troubles last, and then everything is well again. The peer is the first founder. */
record Round(Network network, SlowLine line, List<BlockSource> sources, SplittableRandom random) {
    private static final Duration LOAD = Duration.ofSeconds(Long.getLong("overload.seconds", 6));
    private static final Duration BACKOFF = Duration.ofMillis(500);
    static final int LARGEST = 2_000_000;
    private static final int BURST = 40;

    /** More than the default of {@code peer.limits.incompleteRequestBytes}. */
    private static final int TOO_LARGE = 34_000_000;

    /** A request waits for 30 s at most, and then runs for as long. */
    private static final Duration END_OF_CALLS = Duration.ofMinutes(1);

    /** gRPC describes the end of a client's own connection in these ways. The gateway passes on the failures of others with its own words first. */
    private static final Pattern CUT =
            Pattern.compile("(io exception|Network closed|Connection closed|channel closed|.{0,30}GOAWAY)");

    /**
     * @param peak the memory at the end of the load
     * @param recovery the time from the end of the load until every kind of call has been served
     */
    record Result(MemoryReport peak, Duration recovery, Set<String> cutConnections) {}

    Peer peer() {
        return network.keeper();
    }

    Result run(Set<Load> loads, Set<Trouble> troubles, Callers further) {
        List<Client> connections = IntStream.range(0, 2 << random.nextInt(4))
                .mapToObj(number -> number % 2 == 0 ? peer().connect() : line.connect())
                .toList();
        int bytes = troubles.contains(Trouble.HANGING_ORGANISATION) ? LARGEST : LARGEST >> random.nextInt(5);
        Set<String> cut = ConcurrentHashMap.newKeySet();
        ExecutorService clients = Executors.newCachedThreadPool();
        AtomicReference<MemoryReport> peak = new AtomicReference<>();
        List<CompletableFuture<?>> furtherCalls = new ArrayList<>();
        try (GoGateway gateway = new GoGateway(peer()::connect)) {
            within(List.copyOf(troubles), () -> {
                furtherCalls.addAll(begin(further, gateway, connections.get(0), bytes));
                for (Load load : loads) {
                    for (int number = 0; number < load.clients; number++) {
                        Client client = connections.get(number % connections.size());
                        clients.execute(() -> repeat(load, client, bytes, cut));
                    }
                }
                Await.pause(LOAD);
                peak.set(peer().memory());
                clients.shutdownNow();
            });
            LongAccumulator longest = new LongAccumulator(Math::max, 0);
            Concurrently.forEach(
                    List.of(Load.values()), load -> longest.accumulate(recovery(load, connections.get(0))));
            assertThat(CompletableFuture.allOf(furtherCalls.toArray(CompletableFuture[]::new))
                            .handle((all, failure) -> true))
                    .as("the calls of %s end", further)
                    .succeedsWithin(END_OF_CALLS);
            cut.addAll(gateway.cuts());
            return new Result(peak.get(), Duration.ofNanos(longest.get()), cut);
        } finally {
            clients.shutdownNow();
            connections.forEach(Client::close);
        }
    }

    /** Begins one burst beside the loads, which nobody cancels. A Go gateway also forwards a proposal that the peer must refuse. */
    private static List<CompletableFuture<?>> begin(Callers callers, GoGateway gateway, Client client, int bytes) {
        IntStream sizes = IntStream.generate(() -> bytes / 2).limit(BURST);
        return switch (callers) {
            case WITH_DEADLINES -> List.of();
            case WITHOUT_DEADLINES ->
                sizes.<CompletableFuture<?>>mapToObj(size -> client.send(
                                GatewayGrpc.getEvaluateMethod(), Surge.request(client, size), CallOptions.DEFAULT))
                        .toList();
            case GO_GATEWAYS ->
                IntStream.concat(sizes, IntStream.of(TOO_LARGE))
                        .<CompletableFuture<?>>mapToObj(gateway::forward)
                        .toList();
        };
    }

    /** The other organisation may have a backlog, which this peer cannot shorten. The time of a call that needs it begins when that has ended. */
    private long recovery(Load load, Client client) {
        if (load == Load.WRITES_OF_TWO_ORGANISATIONS) {
            Client other = network.peers().get(1).client();
            Await.success(
                    "the other organisation",
                    () -> other.propose(Load.write("other", 1)).join());
        }
        long start = System.nanoTime();
        Await.success("serving " + load, () -> serve(load, client));
        return System.nanoTime() - start;
    }

    private void serve(Load load, Client client) throws GatewayException {
        if (!peer().isRunning()) {
            throw new AssertionError("the peer has exited");
        }
        load.call(client, LARGEST);
    }

    private void within(List<Trouble> troubles, Runnable load) {
        if (troubles.isEmpty()) {
            load.run();
            return;
        }
        try {
            troubles.get(0).around(this, () -> within(troubles.subList(1, troubles.size()), load));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Runs until its thread is interrupted. */
    private static void repeat(Load load, Client client, int bytes, Set<String> cut) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                load.call(client, bytes);
            } catch (GatewayException e) {
                if (CUT.matcher(String.valueOf(e.getStatus().getDescription())).lookingAt()
                        && !Thread.currentThread().isInterrupted()) {
                    cut.add(load + ": " + e.getStatus());
                }
                LockSupport.parkNanos(BACKOFF.toNanos());
            }
        }
    }
}
