package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.application.Application;
import dev.grapevine.interop.application.Client;
import dev.grapevine.interop.application.Submissions;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.Leadership;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An application that knows our node only goes on while the peers that endorse and the orderers are killed, one after the other. */
@FabricScenario
class GatewayFailoverTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String CHAINCODE = "sample";
    /** Transactions that must be committed while a process is away, and again when it is back. */
    private static final int MORE = 5;

    @Test
    void everyTransactionIsCommittedThoughEndorsersAndOrderersDie() {
        try (FabricNetwork network = FabricNetwork.start("gateway-failover", OrderingService.several());
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GrapevineNode node = network.joinGrapevine();
            chaincode.define(CHAINCODE, SampleChaincode.BOTH);
            FabricNetwork.awaitHeight(SOON, network.peer0().height(), List.of(node));
            try (Application application = Client.JAVA.connect(node);
                    Submissions submissions = Submissions.start(application, CHAINCODE)) {
                awaitMore(submissions, "before anybody dies");
                for (GoPeer endorser : List.of(network.peer0(), network.peer1())) {
                    endorser.kill();
                    awaitMore(submissions, endorser + " is away");
                    endorser.start();
                    awaitMore(submissions, endorser + " is back");
                }
                OrderingService orderers = network.ordering();
                killAndRestart(orderers, orderers.anotherThan(orderers.awaitLeader()), submissions);
                for (int change = 0; change < orderers.names().size(); change++) {
                    killAndRestart(orderers, orderers.awaitLeader(), submissions);
                }
                Figures.note("through the gateway while others die: slowest transaction", submissions.stop());
                int committed = submissions.committed();
                Figures.note("through the gateway while others die: transactions", Integer.toString(committed));
                submissions.refusals().forEach(refusal -> Figures.note("through the gateway: repeated", refusal));
                FabricNetwork.awaitHeight(SOON, node.height(), network.goPeers());
                for (int number = 0; number < committed; number++) {
                    assertThat(application.evaluate(CHAINCODE, "get", "key-" + number))
                            .isEqualTo(Integer.toString(number));
                }
            }
        }
    }

    @Test
    void aNodeWithoutARouteSubmitsThroughTheGoPeerThatHasOne() {
        try (FabricNetwork network = FabricNetwork.start("gateway-relay", OrderingService.several());
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            chaincode.define(CHAINCODE, SampleChaincode.BOTH);
            // This applies to the peers that start from now on, so only peer0 keeps its route.
            network.cutGoPeersOffFromTheOrderer();
            network.peer1().kill();
            Leadership.await(network.peer0(), List.of(network.peer0()));
            Map<String, String> follower =
                    Map.of("CORE_PEER_GOSSIP_USELEADERELECTION", "false", "CORE_PEER_GOSSIP_ORGLEADER", "false");
            network.peer1().start(follower);
            GrapevineNode node = network.joinGrapevine(follower);
            FabricNetwork.awaitHeight(SOON, network.peer0().height(), List.of(node));
            try (Application application = Client.JAVA.connect(node);
                    Submissions submissions = Submissions.start(application, CHAINCODE)) {
                awaitMore(submissions, "without a route");
                Figures.note("through a Go peer's gateway: slowest transaction", submissions.stop());
                assertThat(submissions.refusals()).noneMatch(refusal -> refusal.contains("orderers"));
            }
        }
    }

    private static void killAndRestart(OrderingService orderers, String orderer, Submissions submissions) {
        orderers.awaitCaughtUp();
        orderers.kill(orderer);
        awaitMore(submissions, orderer + " is away");
        orderers.start(orderer);
        orderers.awaitCaughtUp();
        awaitMore(submissions, orderer + " is back");
    }

    private static void awaitMore(Submissions submissions, String when) {
        int enough = submissions.committed() + MORE;
        Await.until(SOON, "more transactions, " + when, () -> submissions.committed() >= enough);
    }
}
