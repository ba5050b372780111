package dev.grapevine.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import io.grpc.CallOptions;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.client.ChaincodeEvent;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.GatewayException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A client with an Idemix identity makes the same calls to a Go peer and to a Grapevine peer. */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IdemixClientTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String CHAINCODE = "sample";
    private static final IdemixClient MEMBER = IdemixClient.named("member");

    @AutoClose
    private FabricNetwork network;

    @AutoClose
    private SampleChaincode chaincode;

    private GrapevineNode node;
    private List<LabPeer> all;

    @BeforeAll
    void start() {
        // BFT needs the capability V3_0, under which Fabric before v3.1.6 refuses Idemix MSPs.
        network = FabricNetwork.start("idemix-client", Map.of("LAB_ORDERING", "raft"));
        node = network.joinGrapevine();
        all = Stream.<LabPeer>concat(network.goPeers().stream(), Stream.of(node))
                .toList();
        chaincode = SampleChaincode.install(network, all);
        chaincode.define(CHAINCODE, SampleChaincode.BOTH);
        long height = network.peer0().height();
        new ChannelAdministration(network).change(ConfigEdits.with("Anonymous", IdemixClient.organisation()));
        FabricNetwork.awaitHeight(SOON, height + 1, all);
        FabricNetwork.awaitMembers(SOON, all.size() - 1, all);
    }

    private List<LabPeer> bothKinds() {
        return List.of(network.peer0(), node);
    }

    @Test
    void aMemberSubmitsEvaluatesAndListensThroughEitherGateway() throws Exception {
        for (LabPeer peer : bothKinds()) {
            try (GatewayConnection connection = GatewayConnection.open(peer, MEMBER)) {
                Contract contract = connection.network().getContract(CHAINCODE);
                String value = peer.address();
                long start = peer.height();

                contract.submitTransaction("put", "event", value);

                FabricNetwork.awaitHeight(SOON, start + 1, all);
                assertThat(contract.evaluateTransaction("get", "event"))
                        .asString(UTF_8)
                        .isEqualTo(value);
                try (CloseableIterator<ChaincodeEvent> events = connection
                        .network()
                        .newChaincodeEventsRequest(CHAINCODE)
                        .startBlock(start)
                        .build()
                        .getEvents(IdemixClientTest::bounded)) {
                    assertThat(events.next().getPayload()).asString(UTF_8).isEqualTo(value);
                }
            }
        }
    }

    private static CallOptions bounded(CallOptions options) {
        return options.withDeadlineAfter(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void aMemberQueriesTheLedgerFetchesBlocksAndDiscoversPeers() {
        for (LabPeer peer : bothKinds()) {
            Callers callers = new Callers(network, peer);

            assertThat(callers.height(MEMBER)).isEqualTo(Long.toString(peer.height()));
            assertThat(callers.fetch(MEMBER)).startsWith("block ");
            assertThat(callers.discover(MEMBER)).contains("peers_by_org", "Org1MSP", "Org2MSP");
        }
    }

    @Test
    void anotherIssuersClientAndAForgedRoleAreRefusedAlike() {
        IdemixClient forged =
                MEMBER.with(IdemixClient.ROLE, IdemixClient.named("admin").field(IdemixClient.ROLE));
        for (IdemixClient caller : List.of(IdemixClient.named("foreigner"), forged)) {
            for (LabPeer peer : bothKinds()) {
                Callers callers = new Callers(network, peer);

                assertThat(callers.height(caller)).contains("access denied");
                assertThat(callers.fetch(caller)).isEqualTo("FORBIDDEN");
                assertThat(callers.discover(caller)).contains("access denied");
            }
            assertThat(refusal(node, caller)).isEqualTo(refusal(network.peer0(), caller));
        }
    }

    private static Status.Code refusal(LabPeer gateway, IdemixClient caller) {
        try (GatewayConnection connection = GatewayConnection.open(gateway, caller)) {
            Contract contract = connection.network().getContract(CHAINCODE);
            return catchThrowableOfType(GatewayException.class, () -> contract.submitTransaction("put", "key", "value"))
                    .getStatus()
                    .getCode();
        }
    }
}
