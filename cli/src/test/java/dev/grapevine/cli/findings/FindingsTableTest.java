package dev.grapevine.cli.findings;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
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
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults into a running peer, and checks that every surface names the cause, and is silent again after the repair. {@link FaultTable} has
 * the rows. On an idle machine, {@code -Dfindings.limit=10} checks the seconds until a finding appears.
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

    @TestFactory
    List<DynamicTest> everySurfaceNamesAFaultUntilItsRepair() {
        List<DynamicTest> tests = new ArrayList<>();
        FaultTable.byFinding()
                .forEach((name, faults) ->
                        faults.forEach(row -> tests.add(begin(name + ": " + row.fault(), row, (network, surfaces) -> {
                            eventually(LIMIT, () -> surfaces.assertLogged(name, row.cause()));
                            eventually(PATIENCE, () -> surfaces.assertName(Map.of(name, row.cause())));
                        }))));
        return tests;
    }

    @TestFactory
    List<DynamicTest> thePeerGetsOverAFaultWithoutARepair() {
        return FaultTable.overcome().stream()
                .map(row -> begin(row.fault(), row, FindingsTableTest::awaitHealth))
                .toList();
    }

    private DynamicTest begin(String title, FaultTable.Row row, BiConsumer<FaultyNetwork, Surfaces> duringFault) {
        Future<?> run = rows.submit(() -> {
            try (FaultyNetwork network = new FaultyNetwork(Files.createTempDirectory(directory, "row"));
                    Surfaces surfaces = new Surfaces(network)) {
                network.awaitBlock();
                try (AutoCloseable repair = row.injection().into(new Faults(network))) {
                    duringFault.accept(network, surfaces);
                }
                awaitHealth(network, surfaces);
            }
            return true;
        });
        return DynamicTest.dynamicTest(title, run::get);
    }

    private static void awaitHealth(FaultyNetwork network, Surfaces surfaces) {
        network.awaitBlock();
        eventually(PATIENCE, surfaces::assertSilent);
    }

    @Test
    void everyDeclaredFindingReachesEverySurface() throws IOException {
        List<HealthFinding> all = Stream.concat(
                        Stream.of(Problem.values()).map(problem -> problem.of("peer", "has the cause " + problem)),
                        Stream.of(Condition.values())
                                .flatMap(condition -> new ActiveCondition(
                                                FaultyNetwork.CHANNEL, condition, "a cause", false)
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

    @Test
    void theDoctorHasAnotherOrganisationTryTheExternalEndpoint() throws IOException {
        try (FaultyNetwork network = new FaultyNetwork(directory)) {
            network.fromNeighbour.become(Route.State.RESETTING);
            network.startNeighbour();
            network.makeNeighbourAnAnchor();
            network.awaitOtherPeer();
            String config = "--config=" + network.coreYaml();

            assertThat(CommandRun.of("doctor", config).out())
                    .contains("WRONG  " + network.toNeighbour.endpoint() + " cannot reach this peer");
            network.fromNeighbour.become(Route.State.OPEN);
            eventually(
                    PATIENCE,
                    () -> assertThat(CommandRun.of("doctor", config).out())
                            .contains(network.toNeighbour.endpoint() + " reaches this peer"));
        }
    }
}
