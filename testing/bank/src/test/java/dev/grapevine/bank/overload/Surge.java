package dev.grapevine.bank.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.contract.ChaincodeService;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.HttpProxy;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.network.SlowLine;
import dev.grapevine.node.Await;
import io.grpc.CallOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;

/**
 * Offers a gateway several times the calls that it can complete, whatever becomes of them. The chaincode takes a fixed time for each call, so the best
 * rate depends neither on the machine nor on the CPU time that the clients take.
 *
 * @param bytes the size of each request
 * @param factor the offered rate, as a multiple of the chaincode's
 */
record Surge(Route route, int bytes, int factor, int connections, Callers callers) {
    private static final List<Integer> SIZES = List.of(1_000, 50_000, 200_000, 1_000_000, 5_000_000);

    /** The calls of so much of the chaincode's time come at once in the beginning. */
    private static final Duration BURST = Duration.ofMillis(2400);

    private static final int LINE_RATE = 1_000_000;

    /** The queues have filled by then. */
    private static final Duration RAMP = Duration.ofSeconds(9);

    /** The numbers are completed calls per second. The best rate is the chaincode's, which no load can exceed. */
    record Rates(double best, double overloaded, Map<String, Integer> failures) {}

    static Surge of(int seed, List<Route> routes) {
        SplittableRandom random = new SplittableRandom(seed);
        Route route = routes.get(seed % routes.size());
        List<Integer> sizes =
                SIZES.stream().filter(size -> size >= route.smallestRequest).toList();
        return new Surge(
                route,
                sizes.get(random.nextInt(sizes.size())),
                random.nextInt(2, 5),
                1 << random.nextInt(3),
                callers(route, seed / routes.size()));
    }

    /** The kinds take turns on each route, and shift against the heaps. A Go gateway makes no connection for each call. */
    private static Callers callers(Route route, int turn) {
        return Callers.ALL.get((1 + turn + turn / 3) % (route.connectsForEachCall ? 2 : 3));
    }

    /** The chaincode completes 10 MB or 50 calls in a second. */
    private Duration interval() {
        return Duration.ofMillis(Math.max(20, bytes / 10_000));
    }

    /** A client on a slow line adds the time of its handshake and its upload to its deadline, so the peer has as much time as on the other routes. */
    private Duration timeOnLine() {
        return Duration.ofSeconds(route == Route.LINE_FOR_EACH_CALL ? 1 + bytes / LINE_RATE : 0);
    }

    Rates run(Peer peer, Duration length) throws IOException {
        ChaincodeService chaincode = peer.chaincode(BankContract.BANK);
        chaincode.pace(interval());
        List<Client> clients = new ArrayList<>();
        List<GoGateway> gateways = new ArrayList<>();
        try (SlowLine line = new SlowLine(peer);
                HttpProxy proxy = route.proxy == null ? null : new HttpProxy(route.proxy, peer)) {
            Supplier<Client> direct = route == Route.LINE_FOR_EACH_CALL ? line::connect : peer::connect;
            Supplier<Client> connect = proxy == null ? direct : proxy::connect;
            for (int count = 0; count < connections; count++) {
                Client client = connect.get();
                clients.add(client);
                Await.success("the first call", () -> call(client).join());
            }
            line.throttle(LINE_RATE);
            if (callers == Callers.GO_GATEWAYS) {
                Stream.generate(() -> new GoGateway(connect)).limit(connections).forEach(gateways::add);
                Rates rates = overload(
                        length, number -> gateways.get(number % connections).forward(bytes));
                assertThat(gateways).as(toString()).flatMap(GoGateway::cuts).isEmpty();
                return rates;
            }
            return overload(length, number -> {
                if (!route.connectsForEachCall) {
                    return call(clients.get(number % connections));
                }
                Client own = connect.get();
                clients.add(own);
                return call(own).whenCompleteAsync((response, failure) -> own.close());
            });
        } finally {
            chaincode.pace(Duration.ZERO);
            clients.forEach(Client::close);
            gateways.forEach(GoGateway::close);
        }
    }

    private Rates overload(Duration length, IntFunction<CompletableFuture<?>> call) {
        AtomicInteger completed = new AtomicInteger();
        Map<String, Integer> failures = new ConcurrentHashMap<>();
        long begun = System.nanoTime();
        long from = begun + RAMP.plus(timeOnLine()).toNanos();
        for (int number = 0; System.nanoTime() - from < length.toNanos(); number++) {
            var unused = call.apply(number).whenComplete((response, failure) -> {
                if (failure != null) {
                    failures.merge(
                            Ascii.truncate(
                                    Throwables.getRootCause(failure).toString().replaceAll("^\\S+: |\\d+", ""), 90, ""),
                            1,
                            Integer::sum);
                } else if (System.nanoTime() - from > 0) {
                    completed.incrementAndGet();
                }
            });
            long next = begun + (number * interval().toNanos() - BURST.toNanos()) / factor;
            Await.pause(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
        }
        return new Rates(
                1e9 / interval().toNanos(), completed.get() * 1e9 / (System.nanoTime() - from), Map.copyOf(failures));
    }

    private CompletableFuture<?> call(Client client) {
        CallOptions options = callers == Callers.WITHOUT_DEADLINES
                ? CallOptions.DEFAULT
                : CallOptions.DEFAULT.withDeadlineAfter(Client.TIMEOUT.plus(timeOnLine()));
        return client.send(GatewayGrpc.getEvaluateMethod(), request(client, bytes), options);
    }

    static EvaluateRequest request(Client client, int bytes) {
        var proposal = client.sign(Load.read(BankContract.key(0), bytes));
        return EvaluateRequest.newBuilder()
                .setChannelId(Network.CHANNEL.name())
                .setTransactionId(proposal.id())
                .setProposedTransaction(proposal.signed())
                .addTargetOrganizations("Org1MSP")
                .build();
    }
}
