package dev.grapevine.bank.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.bank.checks.Chain;
import dev.grapevine.bank.checks.PeersDoNotCrash;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.BlockSource;
import dev.grapevine.bank.network.MemoryReport;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.network.SlowLine;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Account.Area;
import dev.grapevine.node.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** With each heap of the sizing table, the peer never exits, keeps completing calls, and serves all calls again soon after the load. testing/README.md has the properties. */
@Tag("system")
@Tag("full")
class OverloadTest {
    private static final int FIRST_SEED = Integer.getInteger("overload.seed", 0);
    private static final int SEEDS = Integer.getInteger("overload.seeds", 0);
    private static final List<Integer> HEAPS = List.of(128, 256, 512);
    private static final List<Route> ROUTES = Stream.of(Route.values())
            .filter(route -> route.proxy == null || Boolean.getBoolean("overload.proxies"))
            .toList();

    /** A surge outlasts the deadline of its calls, because a queue that grows does no harm before. */
    private static final Duration SURGE = Duration.ofSeconds(16);

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration RECOVERY = Duration.ofSeconds(10);
    private static final List<Account> OF_CALLS = List.of(
            Account.INCOMPLETE_REQUESTS,
            Account.SERVED_REQUESTS,
            Account.CHAINCODE,
            Account.UNREAD_RESPONSES,
            Account.GATEWAY_RESPONSES,
            Account.ARRIVING_FRAMES);

    /** The network's own listeners and gossip are charged a few frames. */
    private static final long OF_LISTENERS = 64 << 10;

    /** The short form runs the first seed with the smallest heap. The seeds of one heap meet the same process. */
    @Test
    void thePeerLivesAccountsForItsMemoryAndRecovers(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (Network network = new Network(directory, false)) {
            network.start();
            Peer peer = network.keeper();
            Await.success("storing a large value", () -> peer.client().commit(Load.write(Load.STORED, Round.LARGEST)));
            network.peers().forEach(each -> each.listeners().close());
            network.peers().get(1).restartWith(settings(512));
            Map<Integer, List<Integer>> byHeap = IntStream.range(FIRST_SEED, FIRST_SEED + Math.max(1, SEEDS))
                    .boxed()
                    .collect(Collectors.groupingBy(
                            seed -> HEAPS.get(seed % HEAPS.size()), TreeMap::new, Collectors.toList()));
            for (var seeds : byHeap.entrySet()) {
                peer.restartWith(settings(seeds.getKey()));
                run(network, seeds.getKey(), seeds.getValue(), directory);
            }
        }
    }

    /** The requests take half of the heap, so most of them wait on disk. */
    @Test
    void thePeerCompletesEveryCallOfABurstForWhichItHasNoRoom(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (Network network = new Network(directory, false)) {
            network.start();
            network.peers().forEach(each -> each.listeners().close());
            Peer peer = network.keeper();
            peer.restartWith(settings(128));
            Await.success(
                    "the first call",
                    () -> upload(peer, Surge.request(peer.client(), 1)).join());
            peer.chaincode(BankContract.BANK).pace(Duration.ofMillis(100));
            List<EvaluateRequest> requests = Stream.generate(() -> Surge.request(peer.client(), 1_000_000))
                    .limit(64)
                    .toList();

            List<CompletableFuture<Void>> calls =
                    requests.stream().map(request -> upload(peer, request)).toList();

            assertThat(calls).allSatisfy(call -> assertThat(call).succeedsWithin(PATIENCE));
            assertThat(peer.dataDirectory().resolve("spool")).exists();
            awaitEmptySpool(peer, "after the burst");
        }
    }

    /** The peer refuses a request while its disk stalls, which the test cannot prevent. */
    private static CompletableFuture<Void> upload(Peer peer, EvaluateRequest request) {
        return peer.client()
                .send(GatewayGrpc.getEvaluateMethod(), request, PATIENCE)
                .thenRun(() -> {})
                .exceptionallyComposeAsync(failure -> failure.toString().contains("try again")
                        ? upload(peer, request)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Each route meets each heap within three rounds of the routes. */
    @Test
    @EnabledIfSystemProperty(
            named = "overload.seeds",
            matches = "[1-9].*",
            disabledReason = "a rate needs an idle machine and -Doverload.seeds")
    void thePeerCompletesFourFifthsOfItsBestRate(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        SoftAssertions rounds = new SoftAssertions();
        try (Network network = new Network(directory, false)) {
            network.start();
            network.peers().forEach(each -> each.listeners().close());
            Peer peer = network.keeper();
            for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
                int heap = HEAPS.get(Math.floorMod(-1 - seed / ROUTES.size(), HEAPS.size()));
                if (seed == FIRST_SEED || seed % ROUTES.size() == 0) {
                    peer.restartWith(settings(heap));
                }
                Surge surge = Surge.of(seed, ROUTES);

                Surge.Rates rates = surge.run(peer, SURGE);

                String where = "seed %d with %d MiB has %s and %s".formatted(seed, heap, surge, rates);
                System.out.println(where);
                rounds.assertThat(rates.overloaded()).as(where).isGreaterThan(0.8 * rates.best());
                awaitEmptySpool(peer, "where " + where);
            }
        }
        rounds.assertAll();
    }

    private static void awaitEmptySpool(Peer peer, String when) {
        File spool = peer.dataDirectory().resolve("spool").toFile();
        Await.until(
                Duration.ofMinutes(1),
                "the accounts and the spool are empty, " + when,
                () -> isIdle(peer.memory()) && (!spool.exists() || spool.list().length == 0));
    }

    /** The limits and timeouts are those of Fabric's sample core.yaml. The long form has the optimising compiler of a real peer. */
    private static Map<String, String> settings(int heap) {
        return Map.of(
                "_JAVA_OPTIONS", "-XX:NewRatio=3 -Xmx" + heap + "m" + (SEEDS > 0 ? " -XX:TieredStopAtLevel=4" : ""),
                "CORE_PEER_WARMUP_ENABLED", "false",
                "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE", "500",
                "CORE_PEER_LIMITS_CONCURRENCY_ENDORSERSERVICE", "2500",
                "CORE_CHAINCODE_EXECUTETIMEOUT", "30s",
                "CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT", "30s");
    }

    private static void run(Network network, int heap, List<Integer> seeds, Path directory) throws IOException {
        Peer peer = network.keeper();
        Await.success("the first endorsement", () -> Load.WRITES_OF_TWO_ORGANISATIONS.call(peer.client(), 1));
        try (SlowLine line = new SlowLine(peer);
                BlockSource first = new BlockSource(peer, "first" + heap);
                BlockSource second = new BlockSource(peer, "second" + heap)) {
            MemoryReport idle = peer.memory();
            for (int seed : seeds) {
                SplittableRandom random = new SplittableRandom(seed);
                Set<Load> loads = some(Load.values(), seed, random);
                Set<Trouble> troubles = some(Trouble.values(), seed, random);
                // Each kind meets each heap within nine seeds, and the first seed has Go gateways.
                Callers callers = Callers.ALL.get(Math.floorMod(-1 - seed - seed / HEAPS.size(), Callers.ALL.size()));
                String where = "seed %d with %d MiB has %s, %s and %s, and its logs are in %s"
                        .formatted(seed, heap, loads, callers, troubles, directory);
                System.out.println(where);

                Round.Result result =
                        new Round(network, line, List.of(first, second), random).run(loads, troubles, callers);

                System.out.printf(
                        "  %s, recovered in %d ms%n",
                        result.peak(), result.recovery().toMillis());
                assertThat(new PeersDoNotCrash().violations(peer.journal(), new Chain(peer.journal())))
                        .as(where)
                        .isEmpty();
                assertThat(result.cutConnections()).as(where).isEmpty();
                assertThat(Stream.of(first, second).flatMap(source -> source.end().stream()))
                        .as(where)
                        .isEmpty();
                for (Area area : Area.values()) {
                    // The parent budget leaves a quarter of the heap to everything that is not charged.
                    assertThat(result.peak().unexplained(area) - idle.unexplained(area))
                            .as("%s: %s", area, where)
                            .isLessThan((long) heap << 18);
                }
                if (SEEDS > 0) {
                    assertThat(result.recovery()).as(where).isLessThanOrEqualTo(RECOVERY);
                }
                Await.until(
                        Duration.ofMinutes(1), "the accounts are empty, where " + where, () -> isIdle(peer.memory()));
            }
        }
    }

    private static boolean isIdle(MemoryReport memory) {
        return OF_CALLS.stream()
                        .mapToLong(account -> memory.charged().getOrDefault(account, 0L))
                        .sum()
                < OF_LISTENERS;
    }

    /** Each choice has its turn among five seeds in a row, and the others join it by chance. */
    private static <E> Set<E> some(E[] all, int seed, SplittableRandom random) {
        return IntStream.range(0, all.length)
                .filter(index -> random.nextInt(3) == 0 || index == seed % all.length)
                .mapToObj(index -> all[index])
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
