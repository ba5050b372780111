package dev.grapevine.chaincode.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.launch.LaunchStatus.Phase;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RecordingMeters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state machine of packages in virtual time, with a launcher whose builds and instances the test completes. */
class LaunchesTest {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final ChaincodePackage SHOP = new TestArchive().asPackage("golang", "shop");
    private static final ChaincodePackage BANK = new TestArchive().asPackage("golang", "bank");

    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final List<CompletableFuture<Optional<Build>>> builds = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private final PackageId shop = SHOP.id();
    private final RecordingMeters meters = new RecordingMeters();
    private boolean buildsAtOnce = true;
    private PackageFolder packages;
    private Launches launches;

    private final class Run implements Instance, ChaincodeStream.Wire {
        final long second = Duration.ofNanos(time.nanoTime()).toSeconds();
        final PackageId id;
        final ChaincodeStream stream;
        CompletableFuture<Void> gone = CompletableFuture.completedFuture(null);
        boolean stopped;

        Run(PackageId id) {
            this.id = id;
            this.stream = new ChaincodeStream(id, StreamSettings.of(Protocol.V3, Meters.NONE), this);
            runs.add(this);
        }

        void register() {
            stream.receive(ScriptedShim.registration(id.text()));
            settle();
        }

        void crash() {
            stream.end("it has crashed");
            settle();
        }

        @Override
        public CompletableFuture<ChaincodeStream> ready() {
            return stream.ready();
        }

        @Override
        public CompletableFuture<Void> stop(String reason) {
            stopped = true;
            stream.end(reason);
            return gone;
        }

        @Override
        public void send(ChaincodeMessage message) {}

        @Override
        public void close() {}
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        packages = new PackageFolder(directory, () -> {});
        packages.add(SHOP);
        launches = new Launches(new LaunchContext(this::build, packages, loop, loop::execute, START_TIMEOUT, meters));
    }

    private CompletableFuture<Optional<Build>> build(ChaincodePackage source) {
        builds.add(buildsAtOnce ? CompletableFuture.completedFuture(built(source.id())) : new CompletableFuture<>());
        return last(builds);
    }

    private Optional<Build> built(PackageId id) {
        return Optional.of(() -> new Run(id));
    }

    private static <T> T last(List<T> all) {
        return all.get(all.size() - 1);
    }

    private void settle() {
        time.runFor(Duration.ofMillis(1));
    }

    private void use(PackageId... ids) {
        launches.keep(Set.of(ids));
        settle();
    }

    private CompletableFuture<ChaincodeStream> propose(PackageId id) {
        CompletableFuture<ChaincodeStream> stream = launches.open(id);
        settle();
        return stream;
    }

    private CompletableFuture<Void> install(ChaincodePackage source) {
        CompletableFuture<Void> done = new Installer(packages, launches, Duration.ofHours(1)).install(source);
        settle();
        return done;
    }

    private void failBuild(String reason) {
        last(builds).completeExceptionally(new IOException(reason));
        settle();
    }

    private static String failure(CompletableFuture<?> outcome) {
        assertThat(outcome).isCompletedExceptionally();
        return outcome.handle((value, failure) -> EndorsementException.text(failure))
                .join();
    }

    private Phase phase() {
        return launches.status(shop).phase();
    }

    @Test
    void aPackageIsBuiltAndLaunchedOnceAChannelUsesItWithoutAnyProposal() {
        buildsAtOnce = false;
        use();
        assertThat(builds).isEmpty();
        assertThat(phase()).isEqualTo(Phase.STOPPED);

        use(shop);
        assertThat(phase()).isEqualTo(Phase.BUILDING);
        last(builds).complete(built(shop));
        settle();
        assertThat(phase()).isEqualTo(Phase.LAUNCHING);
        last(runs).register();
        assertThat(launches.status(shop)).isEqualTo(new LaunchStatus(Phase.RUNNING, "", false));
    }

    @Test
    void aHundredProposalsShareOneLaunch() {
        List<CompletableFuture<ChaincodeStream>> waiting =
                Stream.generate(() -> launches.open(shop)).limit(100).toList();
        settle();
        last(runs).register();

        assertThat(runs).hasSize(1);
        assertThat(waiting).allSatisfy(stream -> assertThat(stream).isCompletedWithValue(runs.get(0).stream));
    }

    @Test
    void aLongBuildDelaysNoOtherChaincodeAndOutlivesTheProposalsThatWaitForIt() {
        buildsAtOnce = false;
        use(shop);
        CompletableFuture<?> indexes = launches.databaseFiles(shop);
        CompletableFuture<ChaincodeStream> waiting = propose(shop);
        buildsAtOnce = true;

        assertThat(install(BANK)).isCompleted();
        CompletableFuture<ChaincodeStream> other = propose(BANK.id());
        last(runs).register();
        assertThat(other).isCompleted();

        time.runFor(START_TIMEOUT.plusSeconds(5));
        assertThat(failure(waiting)).contains("timeout expired while starting chaincode", "the build has not finished");
        assertThat(failure(indexes)).isEqualTo(failure(waiting));
        builds.get(0).complete(built(shop));
        settle();
        assertThat(builds).hasSize(2);
        assertThat(last(runs).id).isEqualTo(shop);
    }

    @Test
    void aCrashedChaincodeIsRestartedAtOnceAndThenWithGrowingBackoffUntilItHasRunForAMinute() {
        use(shop);
        for (int crashes = 1; crashes <= 4; crashes++) {
            last(runs).register();
            last(runs).crash();
            int next = crashes + 1;
            time.runUntil(() -> runs.size() == next, Duration.ofMinutes(2));
        }
        assertThat(runs).extracting(run -> run.second - runs.get(0).second).containsExactly(0L, 0L, 1L, 3L, 7L);
        assertThat(launches.status(shop)).isEqualTo(new LaunchStatus(Phase.LAUNCHING, "it has crashed", false));

        last(runs).register();
        time.runFor(Duration.ofMinutes(1));
        last(runs).crash();
        assertThat(runs).hasSize(6);
        assertThat(builds).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterFiveFailuresOnlyAProposalStartsAChaincode(boolean registers) {
        for (int minutes = 0; minutes < 20; minutes++) {
            use(shop);
            if (registers) {
                last(runs).register();
            }
            last(runs).crash();
            time.runFor(Duration.ofMinutes(1));
        }
        assertThat(runs).hasSize(5);
        assertThat(launches.status(shop).failure())
                .isEqualTo("it has crashed; the next proposal starts the chaincode again");

        var unusedFirst = propose(shop);
        last(runs).crash();
        time.runFor(Duration.ofHours(1));
        assertThat(runs).hasSize(6);

        var unusedSecond = propose(shop);
        last(runs).register();
        time.runFor(Duration.ofMinutes(1));
        last(runs).crash();
        assertThat(runs).as("after a minute of health").hasSize(8);
    }

    @Test
    void aServiceIsDialledForEverWithABackoffOfAMinuteAtMost() {
        buildsAtOnce = false;
        use(shop);
        last(builds).complete(Optional.of(new Build() {
            @Override
            public Instance start() {
                return new Run(shop);
            }

            @Override
            public boolean canVanish() {
                return false;
            }

            @Override
            public int unaskedStarts() {
                return Integer.MAX_VALUE;
            }
        }));
        settle();
        for (int failures = 1; failures <= 8; failures++) {
            last(runs).crash();
            int next = failures + 1;
            time.runUntil(() -> runs.size() == next, Duration.ofMinutes(2));
        }

        assertThat(runs)
                .extracting(run -> run.second - runs.get(0).second)
                .containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 123L, 183L);
    }

    @Test
    void aProposalSkipsTheBackoffButWaitsUntilThePreviousInstanceIsGone() {
        use(shop);
        CompletableFuture<Void> gone = new CompletableFuture<>();
        last(runs).gone = gone;
        last(runs).crash();
        assertThat(phase()).isEqualTo(Phase.FAILED);

        CompletableFuture<ChaincodeStream> waiting = propose(shop);
        assertThat(runs).hasSize(1);
        gone.complete(null);
        settle();
        last(runs).register();

        assertThat(waiting).isCompletedWithValue(runs.get(1).stream);
        assertThat(builds)
                .as("the build is looked up again after a failed launch")
                .hasSize(2);
    }

    @Test
    void aLaunchThatTimesOutIsStopped() {
        CompletableFuture<ChaincodeStream> waiting = propose(shop);
        time.runFor(START_TIMEOUT);

        assertThat(failure(waiting))
                .startsWith("could not launch chaincode " + shop + ": timeout expired while starting chaincode " + shop
                        + " for transaction");
        assertThat(runs).singleElement().matches(run -> run.stopped);
        assertThat(meters.value("chaincode_launch_timeouts")).isEqualTo(1);
        assertThat(meters.value("chaincode_launch_failures")).isZero();
    }

    @Test
    void aFailedBuildIsNotRepeatedForEveryProposalButLaterAndAtAnInstallation() {
        buildsAtOnce = false;
        use(shop);
        time.runFor(Duration.ofSeconds(10));
        failBuild("it does not compile");

        assertThat(failure(propose(shop)))
                .endsWith("error building chaincode: error building image: it does not compile");
        assertThat(launches.status(shop)).isEqualTo(new LaunchStatus(Phase.FAILED, "it does not compile", true));
        time.runFor(Duration.ofSeconds(99));
        assertThat(builds).hasSize(1);
        time.runFor(Duration.ofSeconds(11));
        assertThat(builds).hasSize(2);

        time.runFor(Duration.ofHours(1));
        failBuild("it has hung");
        time.runFor(Duration.ofSeconds(125));
        assertThat(builds).as("after two minutes at most").hasSize(3);

        failBuild("it still does not compile");
        buildsAtOnce = true;
        assertThat(install(SHOP)).isCompleted();
        assertThat(runs).hasSize(1);
        assertThat(failure(install(SHOP))).startsWith("chaincode already successfully installed");
    }

    @Test
    void aPackageIsStoredOnlyAfterItsBuildEvenIfTheAdministratorHasStoppedWaiting() {
        buildsAtOnce = false;
        CompletableFuture<Void> refused = install(BANK);
        last(builds).complete(Optional.empty());
        settle();
        assertThat(failure(refused))
                .startsWith("could not build chaincode: docker build failed: docker build is disabled");

        CompletableFuture<Void> impatient = new Installer(packages, launches, Duration.ofMillis(1)).install(BANK);
        settle();
        assertThatThrownBy(impatient::join).hasMessageContaining("has not finished within chaincode.installTimeout");
        assertThat(packages.ids()).containsExactly(shop);
        last(builds).complete(built(BANK.id()));
        settle();
        assertThat(packages.ids()).contains(BANK.id());
    }

    @Test
    void aPackageIsStoppedWhenNoChannelUsesItAnyMoreAndOthersStay() {
        packages.add(BANK);
        use(shop, BANK.id());
        runs.forEach(Run::register);

        use(BANK.id());
        time.runFor(Duration.ofSeconds(2));

        assertThat(runs)
                .filteredOn(run -> run.stopped)
                .extracting(run -> run.id)
                .containsExactly(shop);
        time.runFor(Duration.ofHours(1));
        assertThat(runs).hasSize(2);
        assertThat(phase()).isEqualTo(Phase.STOPPED);
    }

    @Test
    void aStoppingPeerWaitsForItsChaincodesAndLaunchesNoMore() {
        use(shop);
        CompletableFuture<Void> gone = new CompletableFuture<>();
        last(runs).gone = gone;
        CompletableFuture<ChaincodeStream> waiting = propose(shop);

        CompletableFuture<Void> stopped = launches.stop();
        use(shop);
        assertThat(failure(waiting)).endsWith("this peer is stopping");
        assertThat(failure(propose(shop))).endsWith("this peer is stopping");
        assertThat(stopped).isNotDone();
        gone.complete(null);
        time.runFor(Duration.ofHours(1));

        assertThat(stopped).isCompleted();
        assertThat(runs).hasSize(1);
    }
}
