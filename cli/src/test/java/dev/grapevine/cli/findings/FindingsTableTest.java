package dev.grapevine.cli.findings;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults into a running peer, and checks that every surface names the cause, and is silent again after the repair. A new finding does not
 * compile without its row. On an idle machine, {@code -Dfindings.limit=10} checks the seconds until a finding appears.
 */
@Tag("system")
@Tag("full")
class FindingsTableTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("findings.limit", PATIENCE.toSeconds()));

    /** The rows mostly wait, so some run side by side. */
    @AutoClose("shutdownNow")
    private final ExecutorService rows = Executors.newFixedThreadPool(3);

    @TempDir
    private Path directory;

    private interface Injection {
        AutoCloseable into(Faults faults) throws IOException;
    }

    private record Row(String fault, Injection injection, String cause) {}

    private static List<Row> rowsOf(Problem problem) {
        return switch (problem) {
            case ORDERING_UNAVAILABLE ->
                List.of(
                        new Row("an outage of the orderers", Faults::ordererOutage, "closed the stream: UNAVAILABLE"),
                        new Row("a route that drops packets", Faults::silentOrderer, "within 3s"),
                        new Row("an expired orderer", Faults::expiredOrderer, "its TLS certificate has expired"),
                        new Row("this peer's revocation", Faults::revocation, "FORBIDDEN"));
            case NO_BLOCK_SOURCE -> List.of(new Row("no leader", Faults::noLeader, "has no source of new blocks"));
            case PEERS_OFFLINE ->
                List.of(
                        new Row("a killed peer", faults -> faults.partition(Route.State.RESETTING), "peer0.org2"),
                        new Row("a peer that restarts elsewhere", Faults::stoppedSibling, "peer1.org1"));
            case ISOLATED ->
                List.of(new Row(
                        "a partition, or a frozen peer",
                        faults -> faults.partition(Route.State.SILENT),
                        "reaches none of the other peers"));
            case ANCHORS_UNREACHABLE -> List.of(new Row("a dead anchor peer", Faults::deadAnchor, "lead to no peer"));
            case CATCHING_UP -> List.of(new Row("a slow link", Faults::slowLink, "is catching up"));
            case INBOUND_TLS_FAILING ->
                List.of(
                        new Row(
                                "an expired client",
                                Faults::expiredClient,
                                "127.0.0.1: its TLS certificate has expired"),
                        new Row(
                                "a client with another CA",
                                Faults::clientWithOtherCa,
                                "it has refused our TLS certificate"));
            case OUTBOUND_TLS_FAILING ->
                List.of(new Row(
                        "a peer without its host name", Faults::neighbourWithoutHostName, "is not for 127.0.0.1"));
            case CERTIFICATE_EXPIRING ->
                List.of(
                        new Row("our TLS certificate", faults -> faults.ownCertificate(3), "server-tls certificate"),
                        new Row("our TLS root", faults -> faults.ownRoot(3), "in its chain, which expires at"));
            case CERTIFICATE_EXPIRED ->
                List.of(new Row("our TLS certificate", faults -> faults.ownCertificate(-1), "expired"));
            case TLS_CA_EXPIRED ->
                List.of(new Row("our TLS root", faults -> faults.ownRoot(-1), "in its chain, which expired at"));
            case RENEWAL_REFUSED -> List.of(new Row("a lost host name", Faults::renewalWithoutHostName, "127.0.0.1"));
            case CHANNEL_CERTIFICATE_EXPIRING ->
                List.of(new Row("a TLS CA", faults -> faults.channelCa(3), "of Org1MSP expires at"));
            case CHANNEL_CERTIFICATE_EXPIRED ->
                List.of(new Row("a consenter", faults -> faults.consenter(-1), "consenter orderer0 expired at"));
            // The tests of the detecting code provide these causes, and the test below their way to the surfaces.
            case STARTING,
                    STOPPING,
                    NOT_RUNNING,
                    UNRESPONSIVE,
                    INTERNAL_ERROR,
                    THREADS_BUSY,
                    THREADS_BLOCKED,
                    KEY_UNAVAILABLE,
                    DATA_UNWRITABLE,
                    CA_EXPIRED,
                    IDENTITY_IN_USE,
                    RESULTS_DIFFER,
                    SENDER_RESULTS_DIFFER,
                    CHECK_FAILED,
                    PRIVATE_DATA_MISSING,
                    LEDGER_SLOW,
                    LEDGER_UNREADABLE,
                    HEAP_TOO_SMALL,
                    CHAINCODE_STARTING,
                    CHAINCODE_FAILING,
                    INDEXES_INVALID -> List.of();
        };
    }

    private static List<Row> rowsOf(Condition condition) {
        return switch (condition) {
            case NO_ORDERER ->
                List.of(new Row(
                        "a static leader without a route", Faults::leaderWithoutRoute, "pass through other peers"));
            // ConditionRemedyTest names the tests that provide these causes.
            case JOIN_FAILED,
                    CLOSED,
                    DAMAGED,
                    UNWRITABLE,
                    FORKED,
                    VALIDATING,
                    VALIDATION_STOPPED,
                    ROLLED_BACK,
                    IMPORTING,
                    SCANNING,
                    RECOVERING_HISTORY,
                    LACKS_HISTORY,
                    LACKS_FIRST_BLOCKS,
                    ARCHIVE_FAILING,
                    EXCLUDED,
                    HALTED,
                    NOT_COMMITTING,
                    MAINTENANCE,
                    UNSERVED,
                    STALLED,
                    FALLING_BEHIND -> List.of();
        };
    }

    @TestFactory
    List<DynamicTest> everySurfaceNamesAFaultUntilItsRepair() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Problem problem : Problem.values()) {
            rowsOf(problem).forEach(row -> tests.add(begin(problem.label(), row)));
        }
        for (Condition condition : Condition.values()) {
            rowsOf(condition).forEach(row -> tests.add(begin(condition.label(), row)));
        }
        return tests;
    }

    private DynamicTest begin(String name, Row row) {
        Future<?> run = rows.submit(() -> {
            check(name, row);
            return true;
        });
        return DynamicTest.dynamicTest(name + ": " + row.fault(), run::get);
    }

    private void check(String name, Row row) throws Exception {
        try (FaultyNetwork network = new FaultyNetwork(Files.createTempDirectory(directory, name));
                Surfaces surfaces = new Surfaces(network)) {
            awaitBlock(network);
            try (AutoCloseable repair = row.injection().into(new Faults(network))) {
                eventually(LIMIT, () -> surfaces.assertLogged(name, row.cause()));
                eventually(PATIENCE, () -> surfaces.assertName(Map.of(name, row.cause())));
            }
            awaitBlock(network);
            eventually(PATIENCE, surfaces::assertSilent);
        }
    }

    private static void awaitBlock(FaultyNetwork network) {
        long height = network.orderedHeight();
        network.order(1);
        eventually(
                PATIENCE,
                () -> assertThat(network.peer().ledger(FaultyNetwork.CHANNEL).height())
                        .isGreaterThan(height));
    }

    @Test
    void everyDeclaredFindingReachesEverySurface() throws IOException {
        List<HealthFinding> all = Stream.concat(
                        Stream.of(Problem.values()).map(problem -> problem.of("peer", "has the cause " + problem)),
                        Stream.of(Condition.values())
                                .flatMap(condition -> new ActiveCondition(FaultyNetwork.CHANNEL, condition, "a cause")
                                        .toFinding().stream()))
                .toList();
        Map<String, String> causes = all.stream().collect(Collectors.toMap(HealthFinding::name, HealthFinding::reason));
        try (FaultyNetwork network = new FaultyNetwork(directory);
                Surfaces surfaces = new Surfaces(network)) {
            network.peer().report(all);

            eventually(PATIENCE, () -> causes.forEach(surfaces::assertLogged));
            eventually(PATIENCE, () -> surfaces.assertName(causes));

            network.peer().report(List.of());
            eventually(PATIENCE, surfaces::assertSilent);
        }
    }
}
