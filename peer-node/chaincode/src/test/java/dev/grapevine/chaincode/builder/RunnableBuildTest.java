package dev.grapevine.chaincode.builder;

import static dev.grapevine.chaincode.builder.ScriptedBuilders.HAND_OVER;
import static dev.grapevine.chaincode.builder.ScriptedBuilders.RUN;
import static dev.grapevine.chaincode.builder.ScriptedBuilders.list;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.TestShim;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.launch.Launches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starting and stopping a builder's {@code run}. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RunnableBuildTest extends BuilderFixture {
    RunnableBuildTest(@TempDir Path directory) throws IOException {
        super(directory);
    }

    @Test
    void runGetsTheKeptBuildAndAPrivateFileThatSaysHowToRegister() throws IOException {
        Launches peer = installed(builders.running("""
                { echo "$1"; ls -l "$2/chaincode.json" | cut -c1-10; } >"$NOTES/arguments"
                """ + RUN));
        CompletableFuture<ChaincodeStream> stream = peer.open(shop);

        try (TestShim chaincode = builders.register(1)) {
            assertThat(stream.join().isOpen()).isTrue();
        }
        assertThat(builders.note("arguments").lines())
                .containsExactly(kept.resolve("bld").toString(), "-rw-------");
        GoJson file = GoJson.parse("chaincode.json", ByteString.copyFromUtf8(builders.note("launch-1")));
        assertThat(file.members())
                .containsOnlyKeys("chaincode_id", "peer_address", "client_cert", "client_key", "root_cert", "mspid");
        assertThat(file.field("mspid").string()).isEqualTo("Org1MSP");
        assertThat(peer.databaseFiles(shop).join())
                .as("a builder without release")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    exit 7 | chaincode registration failed: failed to wait on container exit: builder 'plain' run failed: exit status 7
    exit 0 | chaincode registration failed: container exited with 0
    """)
    void aRunThatExitsBeforeItsChaincodeRegistersFailsTheProposalWithFabricsText(String script, String text)
            throws IOException {
        Launches peer = installed(builders.running("echo 'a secret' >&2; " + script));

        assertThatThrownBy(peer.open(shop)::join)
                .hasMessageContaining("could not launch chaincode " + shop + ": " + text)
                .hasMessageNotContaining("a secret");
        eventually(() -> assertThat(list(host.scratch)).isEmpty());
    }

    @Test
    void aBuilderWithoutRunFailsTheLaunchOnly() throws IOException {
        Launches peer = installed(builders.add("half", "detect", "", "build", ""));

        assertThatThrownBy(peer.open(shop)::join)
                .hasMessageContaining("error starting container: error starting container: builder 'half' run failed");
        assertThat(list(host.scratch)).isEmpty();
    }

    @Test
    void aRunThatNeverRegistersIsEndedAfterTheStartupTimeout() throws IOException {
        installed(builders.running(RUN));
        host.startTimeout = Duration.ofMillis(500);
        Launches peer = peer(builders.running(RUN));

        // On a busy machine the time may be up before the process has begun.
        eventually(() -> {
            assertThatThrownBy(peer.open(shop)::join)
                    .hasMessageContaining("timeout expired while starting chaincode " + shop + " for transaction");
            assertThat(builders.directory().resolve("pids")).isNotEmptyFile();
        });
        eventually(() -> assertThat(builders.alive()).isEmpty());
    }

    @Test
    void runMayExitAfterItsChaincodeHasRegistered() throws IOException {
        Launches peer = installed(builders.running(RUN));
        CompletableFuture<ChaincodeStream> stream = peer.open(shop);
        try (TestShim chaincode = builders.register(1)) {
            stream.join();

            ProcessHandle run = builders.alive().get(0);
            run.destroy();
            run.onExit().join();

            assertThat(peer.open(shop).join()).isSameAs(stream.join()).matches(ChaincodeStream::isOpen);
        }
    }

    @Test
    void aChildThatHasInheritedStderrKeepsTheLaunchAliveAndCanStillWrite() throws IOException {
        Launches peer = installed(builders.running("""
                mkfifo "$NOTES/go"
                (read line <"$NOTES/go"; for n in $(seq 5000); do echo $n >&2; done; echo yes >"$NOTES/survived"; read line <"$NOTES/go") &
                """ + HAND_OVER + "exec sleep 600"));
        CompletableFuture<ChaincodeStream> stream = peer.open(shop);
        builders.note("launch-1");
        builders.alive().forEach(ProcessHandle::destroy);
        eventually(() -> assertThat(builders.alive()).isEmpty());

        Files.writeString(builders.directory().resolve("go"), "write\n");
        try (TestShim chaincode = builders.register(1)) {
            assertThat(builders.note("survived")).isNotEmpty();
            assertThat(stream.join().isOpen()).isTrue();
        } finally {
            if (Files.exists(builders.directory().resolve("survived"))) {
                Files.writeString(builders.directory().resolve("go"), "exit\n");
            }
        }
    }

    @Test
    void aKilledChaincodeIsLaunchedAgainWithANewCertificate() throws IOException {
        Launches peer = installed(builders.running(RUN));
        peer.keep(Set.of(shop));
        try (TestShim killed = builders.register(1)) {
            peer.open(shop).join();
        }

        try (TestShim again = builders.register(2)) {
            assertThat(peer.open(shop).join().isOpen()).isTrue();
            assertThat(builders.alive()).hasSize(1);
            assertThat(builders.register(1).end()).contains("not found in registry");
        }
    }

    @Test
    void aChaincodeGetsSigtermWhileItsStreamIsStillOpen() throws IOException {
        host.grace = Duration.ofMinutes(1);
        Launches peer = installed(builders.running("""
                trap 'echo yes >"$NOTES/signalled"' TERM
                """ + HAND_OVER + "while :; do sleep 1; done"));
        peer.keep(Set.of(shop));
        try (TestShim chaincode = builders.register(1)) {
            ChaincodeStream stream = peer.open(shop).join();

            peer.keep(Set.of());

            builders.note("signalled");
            boolean open = stream.isOpen();
            builders.alive().forEach(ProcessHandle::destroyForcibly);
            assertThat(open).isTrue();
            assertThat(chaincode.end()).contains("no channel uses the package");
        }
    }

    @Test
    void anUnusedChaincodeIsKilledWithItsChildrenIfTheyIgnoreSigterm() throws IOException {
        host.grace = Duration.ofMillis(200);
        Launches peer = installed(builders.running("""
                trap '' TERM
                sleep 600 & echo $! >>"$NOTES/pids"
                """ + HAND_OVER + "wait"));
        peer.keep(Set.of(shop));
        try (TestShim chaincode = builders.register(1)) {
            peer.open(shop).join();
            assertThat(builders.alive()).hasSize(2);

            peer.keep(Set.of());

            assertThat(chaincode.end()).contains("no channel uses the package");
            eventually(() -> assertThat(builders.alive()).isEmpty());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBackgroundProcessIsStoppedWithItsChaincodeAlthoughItsParentHasExited() throws IOException {
        Launches peer = installed(builders.running(ScriptedBuilders.ORPHAN + RUN));
        peer.keep(Set.of(shop));
        try (TestShim chaincode = builders.register(1)) {
            peer.open(shop).join();
            assertThat(builders.alive()).hasSize(2);

            peer.stop().join();

            assertThat(builders.alive()).isEmpty();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aStartingPeerStopsTheProcessesOfItsKilledPredecessorButNotThoseOfAnotherPeer(@TempDir Path elsewhere)
            throws IOException {
        CompletableFuture<?> unused = installed(builders.running(RUN)).open(shop);
        builders.note("launch-1");

        try (TestHost other = new TestHost(elsewhere)) {
            Files.createDirectories(other.scratch);
            new BuilderLauncher(List.of(), builds, other.dialer(), other.context(true)).stopDaemons();
        }
        assertThat(builders.alive()).hasSize(1);

        new BuilderLauncher(List.of(), builds, host.dialer(), host.context(true)).stopDaemons();
        assertThat(builders.alive()).isEmpty();
    }
}
