package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.interop.application.Application;
import dev.grapevine.interop.application.Client;
import dev.grapevine.interop.application.Refusal;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.node.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Our node is the only peer that an application knows, and runs no chaincode itself. */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GatewaySessionTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    /** Endorsed by both organisations. */
    private static final String CHAINCODE = "sample";

    @AutoClose
    private FabricNetwork network;

    private GrapevineNode node;

    @AutoClose
    private SampleChaincode chaincode;

    @BeforeAll
    void start() {
        network = FabricNetwork.start("gateway-session");
        node = network.joinGrapevine();
        chaincode = SampleChaincode.install(network, network.goPeers());
        chaincode.define(CHAINCODE, SampleChaincode.BOTH);
        FabricNetwork.awaitHeight(SOON, network.peer0().height(), List.of(node));
    }

    private Application connect(Client client) {
        assumeTrue(client.isGiven(), Client.MISSING);
        return client.connect(node);
    }

    @ParameterizedTest
    @EnumSource
    void readsWhatItHasSubmitted(Client client) {
        try (Application application = connect(client)) {
            String key = client + "-colour";

            assertThat(application.submit(CHAINCODE, "put", key, "blue")).isEqualTo("blue");

            Await.until(
                    SOON,
                    "every endorser has it",
                    () -> network.goPeers().stream().allMatch(peer -> peer.height() >= node.height()));
            assertThat(application.evaluate(CHAINCODE, "get", key)).isEqualTo("blue");
        }
    }

    @ParameterizedTest
    @EnumSource
    void isToldWhatTheChaincodeRefuses(Client client) {
        try (Application application = connect(client)) {
            assertThatExceptionOfType(Refusal.class)
                    .isThrownBy(() -> application.evaluate(CHAINCODE, "get", "nothing"))
                    .satisfies(refused -> assertThat(refused.code()).isEqualTo("UNKNOWN"))
                    .withMessageContaining("there is no nothing");
            assertThatExceptionOfType(Refusal.class)
                    .isThrownBy(() -> application.submit(CHAINCODE, "get", "nothing"))
                    .satisfies(refused -> {
                        assertThat(refused.step()).isEqualTo("endorse");
                        assertThat(refused.code()).isEqualTo("ABORTED");
                        assertThat(refused.details())
                                .isNotEmpty()
                                .allMatch(detail -> detail.contains("there is no nothing"));
                    });
            assertThatExceptionOfType(Refusal.class)
                    .isThrownBy(() -> application.submit("nowhere", "get", "nothing"))
                    .satisfies(refused -> assertThat(refused.step()).isEqualTo("endorse"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void isToldThatItsSecondChangeOfTheSameValueConflicts(Client client) {
        try (Application application = connect(client)) {
            assertThat(application.submitTwice(CHAINCODE, "add", client + "-count", "1"))
                    .containsExactly("VALID", "MVCC_READ_CONFLICT");
        }
    }

    private static boolean isCommitted(Application application) {
        try {
            application.submit(CHAINCODE, "put", "any", "value");
            return true;
        } catch (Refusal notYet) {
            return false;
        }
    }

    /** While our node is away, an application of the other organisation goes on. */
    @ParameterizedTest
    @EnumSource
    void receivesEveryEventOnceThoughTheNodeRestarts(Client client) {
        Path checkpoint = network.folder().resolve(client + "-checkpoint.json");
        long start = node.height();
        try (Application application = connect(client)) {
            for (String colour : List.of("red", "green", "blue")) {
                application.submit(CHAINCODE, "put", "event", colour);
            }
            assertThat(application.events(CHAINCODE, start, checkpoint, 2)).containsExactly("event=red", "event=green");
        }
        node.kill();
        try (Application other = client.connect(network.peer0OfOrg2())) {
            other.submit(CHAINCODE, "put", "event", "white");
        }
        node.start();
        try (Application application = connect(client)) {
            Figures.note(
                    "first transaction through the gateway after its restart",
                    Await.until(SOON, "the gateway works again", () -> isCommitted(application)));
            assertThat(application.events(CHAINCODE, start, checkpoint, 2))
                    .containsExactly("event=blue", "event=white");
        }
    }
}
