package dev.grapevine.interop.chaincode;

import static dev.grapevine.interop.chaincode.LaunchLab.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.interop.application.Application;
import dev.grapevine.interop.application.Client;
import dev.grapevine.interop.application.Submissions;
import dev.grapevine.interop.chaincode.LaunchLab.Shim;
import dev.grapevine.interop.lab.ChainComparison;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Chaincode that the peers build and launch, with TLS. The replacement and the measurement come first, while only one chaincode runs. */
@FabricScenario
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LaunchedChaincodeTest {
    private static final int RESTARTS = Integer.getInteger("interop.restarts", 15);

    /** Proposals that each peer serves first. A Grapevine peer builds a table for the client's key during the first thousand. */
    private static final int WARM_UP = 5000;

    /** Transactions that must be committed after each step of a replacement. */
    private static final int MORE = 3;

    /** Lets a peer finish its work of one round before the other peer is measured. */
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(400);

    /** The given shim that starts fastest, beside which the peer's part of a restart shows best. */
    private static final Shim FASTEST = Stream.of(Shim.GOLANG, Shim.NODE, Shim.JAVA)
            .filter(Shim::isGiven)
            .findFirst()
            .orElseThrow();

    private static LaunchLab lab;

    @BeforeAll
    static void start(@TempDir Path builder) throws IOException {
        lab = new LaunchLab(builder);
    }

    @AfterAll
    static void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    void measuresTheTimeFromAKilledChaincodeToItsNextResponse() throws IOException {
        lab.deploy(FASTEST);
        List<Long> ours = new ArrayList<>();
        List<Long> theirs = new ArrayList<>();
        try (Connection grapevine = connect(lab.grapevine);
                Connection goPeer = connect(lab.goPeer)) {
            for (Connection connection : List.of(grapevine, goPeer)) {
                SignedProposal proposal = proposal(connection, FASTEST.word(), "get", "key");
                IntStream.range(0, WARM_UP).forEach(count -> endorse(connection, proposal));
            }
            for (int round = 0; round < RESTARTS; round++) {
                ours.add(restart(lab.grapevine, grapevine));
                theirs.add(restart(lab.goPeer, goPeer));
            }
        }
        Figures.note("restart of a killed " + FASTEST.word() + " chaincode, Grapevine", summary(ours));
        Figures.note("restart of a killed " + FASTEST.word() + " chaincode, Go peer", summary(theirs));
    }

    /** Kills a peer's chaincode, and repeats a proposal without a pause until it succeeds. Returns the milliseconds. */
    private static long restart(LabPeer peer, Connection connection) throws IOException {
        SignedProposal proposal = proposal(connection, FASTEST.word(), "get", "key");
        endorse(connection, proposal);
        Await.pause(BETWEEN_ROUNDS);
        ProcessHandle killed = lab.process(peer, FASTEST);
        long begun = System.nanoTime();
        assertThat(killed.destroyForcibly()).isTrue();
        while (send(connection, proposal).getResponse().getStatus() != 200) {
            assertThat(System.nanoTime() - begun)
                    .as("nanoseconds without a response")
                    .isLessThan(SOON.toNanos());
        }
        long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
        assertThat(lab.process(peer, FASTEST)).isNotEqualTo(killed);
        return millis;
    }

    private static String summary(List<Long> millis) {
        return "median " + millis.stream().sorted().toList().get(millis.size() / 2) + " ms of " + millis;
    }

    @Test
    @Order(2)
    void aGoPeerIsReplacedUnderLoadAndPutBackWithoutABuild() throws IOException {
        String chaincode = lab.deploy(FASTEST);
        List<String> calls = lab.builderCalls();
        assertThat(calls).contains(lab.goPeer.name() + " build");
        try (Application application = Client.JAVA.connect(lab.grapevine);
                Submissions load = Submissions.start(application, chaincode)) {
            awaitMore(load, "at first");
            GrapevineNode replacement = lab.network.takeOver(lab.goPeer);
            awaitMore(load, "with the replacement");
            ProcessHandle launched = lab.process(replacement, FASTEST);
            assertThat(launched.parent().map(ProcessHandle::pid)).contains(replacement.pid());

            replacement.stop();
            assertThat(launched.isAlive())
                    .as("the chaincode of the stopped peer is alive")
                    .isFalse();
            lab.goPeer.start();
            awaitMore(load, "with the Go peer again");
            Figures.note("replacement with launched chaincode: slowest transaction", load.stop());

            for (int number = 0; number < load.committed(); number++) {
                assertThat(application.evaluate(chaincode, "get", "key-" + number))
                        .isEqualTo(Integer.toString(number));
            }
        }
        assertThat(lab.builderCalls()).isEqualTo(calls);
        long height = lab.grapevine.height();
        FabricNetwork.awaitHeight(SOON, height, List.of(lab.goPeer));
        ChainComparison.assertSameChain(lab.grapevine, lab.goPeer, height);
    }

    private static void awaitMore(Submissions load, String when) {
        int enough = load.committed() + MORE;
        Await.until(SOON, "more transactions " + when, () -> load.committed() >= enough);
    }

    @ParameterizedTest
    @EnumSource(Shim.class)
    @Order(3)
    void eachShimRegistersAndEndorsesWhatAGoPeerEndorses(Shim shim) throws IOException {
        String chaincode = lab.deploy(shim);
        try (Connection grapevine = connect(lab.grapevine);
                Connection goPeer = connect(lab.goPeer)) {
            SignedProposal proposal = proposal(grapevine, chaincode, "put", "colour", "red");

            assertThat(endorse(grapevine, proposal).getPayload())
                    .isNotEmpty()
                    .isEqualTo(endorse(goPeer, proposal).getPayload());
        }
    }

    private static Connection connect(LabPeer peer) {
        return peer.organisation().connectAs("User1", peer);
    }

    private static SignedProposal proposal(Connection connection, String chaincode, String... words) {
        return new GatewayClient(connection, FabricNetwork.CHANNEL)
                .propose(GatewayClient.Call.of(chaincode, List.of(words)))
                .signed();
    }

    private static ProposalResponse send(Connection connection, SignedProposal proposal) {
        return EndorserGrpc.newBlockingStub(connection.channel()).processProposal(proposal);
    }

    private static ProposalResponse endorse(Connection connection, SignedProposal proposal) {
        ProposalResponse response = send(connection, proposal);
        assertThat(response.getResponse().getStatus())
                .as(response.getResponse().getMessage())
                .isEqualTo(200);
        return response;
    }
}
