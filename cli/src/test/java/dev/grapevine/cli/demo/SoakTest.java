package dev.grapevine.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.demo.SuspicionLog.Run;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Four peers and an ordering service, under load, restarts and attacks for {@code soak.minutes}. What they do is printed every minute, as a
 * line of JSON. The first peer is never restarted, so that it shows whether a node grows.
 *
 * <p>The test fails if the chains differ, if a running peer is suspected or declared dead, or if a log has an error. It also fails if the memory,
 * heap, threads or file descriptors of the orderer or the first peer grow after the tenth minute. Time spent waiting for a CPU is counted
 * separately.
 */
@EnabledIfSystemProperty(named = "soak.minutes", matches = "[1-9][0-9]*")
@Tag("system")
class SoakTest {
    private static final long MINUTES = Long.getLong("soak.minutes", 0);
    private static final long SETTLED = Math.min(10, Math.max(1, MINUTES / 2));
    private static final int PEERS = 4;
    private static final int BLOCKS_A_SECOND = 5;
    private static final int BLOCK_BYTES = 10_000;
    private static final int SECONDS_BETWEEN_RESTARTS = 120;
    private static final int SECONDS_DOWN = 15;
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration MAY_BE_SUSPECTED = Duration.ofSeconds(1);

    private final Map<DemoPeer, Instant> runningSince = new HashMap<>();
    private final Map<DemoPeer, List<Run>> runs = new HashMap<>();
    private final Map<String, Footprint> latest = new TreeMap<>();
    private final Map<String, Footprint> settled = new TreeMap<>();
    /** In MiB, of the nodes that are never restarted: after the first minutes, and in the end. */
    private final Map<String, List<Long>> liveHeaps = new TreeMap<>();

    private final Stalls stalls = new Stalls();
    private Path folder;
    private DemoNetwork network;
    private int restarts;
    private int attacksBegun = 1;

    @Test
    void attackedPeersKeepEqualChainsAndSuspectNobodyWhoRuns() throws IOException {
        assertThat(System.getenv("FABRIC_LOGGING_SPEC"))
                .as("nodes must log whom they suspect")
                .contains("dev.grapevine.discovery.liveness=debug");
        folder = Files.createTempDirectory("soak").toAbsolutePath();
        useTheLoggerOfNodes();
        NodeProcess attackers = null;
        try (DemoNetwork started = DemoNetwork.create(folder, PEERS)) {
            network = started;
            letStrangersIn();
            network.start();
            assertThat(comesTrue(() -> network.peers().stream().allMatch(this::isRunning)))
                    .isTrue();
            network.joinAll();
            List<String> arguments = new ArrayList<>(List.of(folder.toString()));
            network.peers().forEach(peer -> arguments.add(peer.address()));
            attackers = new NodeProcess(
                    "attackers",
                    ChildJvm.of(Attackers.class)
                            .options("-XX:TieredStopAtLevel=4")
                            .command(arguments.toArray(String[]::new)),
                    Map.of(),
                    folder.resolve("attackers.log"));
            attackers.start();
            ObjectNode report = soak(attackers);
            attackers.kill();
            report.set("live_heaps_mib", Json.of(liveHeaps));
            report.put("equal_chains", comesTrue(() -> tips().size() == 1));
            System.out.println(Json.line(report));
            assertDemands(report);
        } finally {
            if (attackers != null) {
                attackers.kill();
            }
        }
    }

    /** Tests have one that says nothing, and nodes get our classpath. */
    private static void useTheLoggerOfNodes() {
        System.setProperty("java.class.path", ChildJvm.classPath());
    }

    /** A peer of the demonstration asks for a certificate before it says a word. */
    private void letStrangersIn() throws IOException {
        for (DemoPeer peer : network.peers()) {
            Path file = folder.resolve(peer.name()).resolve("core.yaml");
            Files.writeString(
                    file, Files.readString(file).replace("clientAuthRequired: true", "clientAuthRequired: false"));
        }
    }

    private ObjectNode soak(NodeProcess attackers) throws IOException {
        Instant begin = Instant.now();
        runningSince.replaceAll((peer, started) -> begin);
        ObjectNode report = Json.object();
        DemoPeer victim = null;
        for (int second = 1; second <= MINUTES * 60; second++) {
            network.order(BLOCKS_A_SECOND, BLOCK_BYTES);
            if (second % SECONDS_BETWEEN_RESTARTS == SECONDS_BETWEEN_RESTARTS / 2
                    && second + SECONDS_DOWN < MINUTES * 60) {
                victim = end();
            } else if (victim != null
                    && second % SECONDS_BETWEEN_RESTARTS == SECONDS_BETWEEN_RESTARTS / 2 + SECONDS_DOWN) {
                victim.start();
            }
            if (!attackers.isAlive()) {
                attackers.start();
                attacksBegun++;
            }
            measure(network.processes().get(0));
            for (DemoPeer peer : network.peers()) {
                if (isRunning(peer)) {
                    measure(peer);
                    stalls.look(peer.handle().pid());
                }
            }
            if (second % 60 == 0) {
                report = report(second / 60);
                System.out.println(Json.line(report));
                if (second / 60 == SETTLED) {
                    settled.putAll(latest);
                    measureHeaps();
                }
                if (second < MINUTES * 60) {
                    latest.clear();
                }
            }
            while (Instant.now().isBefore(begin.plusSeconds(second))) {
                LockSupport.parkNanos(LOOK.toNanos());
            }
        }
        measureHeaps();
        return report;
    }

    private void measureHeaps() throws IOException {
        for (NodeProcess process : lasting()) {
            liveHeaps
                    .computeIfAbsent(process.name(), first -> new ArrayList<>())
                    .add(Footprint.liveHeapMiB(process.handle().pid()));
        }
    }

    private List<NodeProcess> lasting() {
        return network.processes().subList(0, 2);
    }

    private void measure(NodeProcess process) throws IOException {
        latest.merge(process.name(), Footprint.of(process.handle().pid()), Footprint::least);
    }

    /** Ends the next peer, every other time without a warning. */
    private DemoPeer end() {
        DemoPeer victim = network.peers().get(1 + restarts % (PEERS - 1));
        Instant since = runningSince.remove(victim);
        latest.remove(victim.name());
        if (since != null) {
            runs.computeIfAbsent(victim, unknown -> new ArrayList<>()).add(new Run(since, Instant.now()));
        }
        if (restarts++ % 2 == 0) {
            victim.kill();
        } else {
            victim.stop();
        }
        return victim;
    }

    private boolean isRunning(DemoPeer peer) {
        if (!runningSince.containsKey(peer) && peer.status().isPresent()) {
            runningSince.put(peer, Instant.now());
        }
        return runningSince.containsKey(peer);
    }

    private ObjectNode report(int minute) throws IOException {
        Map<String, List<Run>> all = new HashMap<>();
        for (DemoPeer peer : network.peers()) {
            List<Run> lives = new ArrayList<>(runs.getOrDefault(peer, List.of()));
            if (runningSince.containsKey(peer)) {
                lives.add(new Run(runningSince.get(peer), Instant.MAX));
            }
            all.put(logName(peer), lives);
        }
        Duration suspected = Duration.ZERO;
        Duration suspectedInStalls = Duration.ZERO;
        int givenUp = 0;
        long errors = 0;
        for (DemoPeer peer : network.peers()) {
            Path file = folder.resolve(peer.name() + ".log");
            SuspicionLog log = new SuspicionLog(file, all, stalls);
            suspected = log.longest().compareTo(suspected) > 0 ? log.longest() : suspected;
            suspectedInStalls =
                    log.longestInStalls().compareTo(suspectedInStalls) > 0 ? log.longestInStalls() : suspectedInStalls;
            givenUp += log.givenUp();
            try (Stream<String> lines = Files.lines(file)) {
                errors += lines.filter(line -> line.contains(" ERROR ")).count();
            }
        }
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("minute", minute);
        report.put(
                "heights",
                network.peers().stream()
                        .map(peer -> peer.status().map(PeerStatus::height).orElse(-1L))
                        .toList());
        report.put("restarts", restarts);
        report.put("attacks_begun", attacksBegun);
        report.put("suspected_ms", suspected.toMillis());
        report.put("given_up", givenUp);
        report.put("suspected_in_stalls_ms", suspectedInStalls.toMillis());
        report.put("stalled_seconds", stalls.count());
        report.put("longest_stall_ms", stalls.longest().toMillis());
        report.put("errors", errors);
        report.put("nodes", latest);
        report.put("settled", settled);
        report.put("machine_load", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return (ObjectNode) Json.of(report);
    }

    private String logName(DemoPeer peer) {
        Path own = folder.resolve("crypto/peerOrganizations/org1.local/peers/" + peer.name() + ".org1.local");
        return HostileMember.identity(own).pkiId().toString();
    }

    /** Height and newest hash of every chain, equal ones once; none if a peer does not answer. */
    private Set<BlockchainInfo> tips() {
        Set<BlockchainInfo> tips = new HashSet<>();
        for (DemoPeer peer : network.peers()) {
            try (Connection connection = network.connect(peer, "User1")) {
                tips.add(new PeerClient(connection).info(DemoNetwork.CHANNEL));
            } catch (CommandFailure unanswered) {
                return Set.of();
            }
        }
        return tips;
    }

    private void assertDemands(ObjectNode report) {
        assertThat(report.get("equal_chains").asBoolean()).isTrue();
        assertThat(report.get("suspected_ms").asLong()).isLessThanOrEqualTo(MAY_BE_SUSPECTED.toMillis());
        assertThat(report.get("given_up").asInt()).isZero();
        assertThat(report.get("errors").asInt()).isZero();
        for (NodeProcess lasting : lasting()) {
            assertThat(latest.get(lasting.name())).matches(now -> now.isFlatSince(settled.get(lasting.name())), "flat");
            List<Long> heaps = liveHeaps.get(lasting.name());
            assertThat(heaps).matches(found -> Footprint.isFlat(found.get(1), found.get(0), 16), "flat");
        }
    }

    private static boolean comesTrue(BooleanSupplier condition) {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(deadline)) {
                return false;
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
        return true;
    }
}
