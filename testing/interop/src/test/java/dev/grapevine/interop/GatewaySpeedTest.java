package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.application.Pace;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.PeerCost;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The same calls through our node's gateway and through that of a Go peer of the same organisation, in turns. Both run the chaincode,
 * unless {@code -Dinterop.forward=true} leaves that to other peers.
 * Each turn takes {@code -Dinterop.turn}, five seconds for each kind of call where that is not given. Before, our node
 * is kept busy for {@code -Dinterop.warm}. Clients sign natively, unless {@code -Dinterop.librarySigner=true}.
 */
@FabricScenario
class GatewaySpeedTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Duration TURN = Duration.parse(System.getProperty("interop.turn", "PT5S"));
    private static final Duration WARM_UP = Duration.parse(System.getProperty("interop.warm", TURN.toString()));
    private static final Duration GLIMPSE = Duration.ofMillis(500);
    private static final int TURNS = 3;
    private static final int TOGETHER = 32;
    private static final int BLOCK = 100;
    private static final String CHAINCODE = "sample";

    @Test
    void ourGatewayBesideAGoGateway() {
        try (FabricNetwork network = FabricNetwork.start("gateway-speed");
                SampleChaincode chaincode = SampleChaincode.install(network, endorsers(network))) {
            GrapevineNode node = network.grapevine();
            chaincode.define(CHAINCODE, SampleChaincode.BOTH);
            long height = network.peer0().height();
            new ChannelAdministration(network).change(ConfigEdits.batchCount(BLOCK));
            FabricNetwork.awaitHeight(SOON, height + 1, network.org1());

            Map<LabPeer, Pace> paces = new LinkedHashMap<>();
            paces.put(node, pace(node));
            paces.put(network.peer1(), pace(network.peer1()));
            warmUp(network, node);
            for (int turn = 0; turn < TURNS; turn++) {
                paces.forEach((peer, pace) -> {
                    FabricNetwork.awaitHeight(SOON, node.height(), network.goPeers());
                    measure(peer, pace, TURN);
                });
            }
            paces.forEach((peer, pace) -> pace.lines()
                    .forEach(line -> Figures.note((peer == node ? "our" : "a Go peer's") + " gateway", line)));
            assertThat(paces.values()).allMatch(pace -> pace.failures() == 0);
        }
    }

    private static List<LabPeer> endorsers(FabricNetwork network) {
        GrapevineNode node = network.joinGrapevine();
        return Boolean.getBoolean("interop.forward")
                ? List.of(network.peer0(), network.peer0OfOrg2())
                : List.of(network.peer0(), network.peer0OfOrg2(), network.peer1(), node);
    }

    /** Over several connections and with every kind of call, since a virtual machine compiles anew what meets a new case. */
    private static void warmUp(FabricNetwork network, GrapevineNode node) {
        for (int round = 0; round < TURNS; round++) {
            try (GatewayConnection connection = connect(node)) {
                pace(node).warmUp(connection.network(), WARM_UP.dividedBy(TURNS), TOGETHER);
            }
            FabricNetwork.awaitHeight(SOON, node.height(), network.goPeers());
            List.of(node, network.peer1()).forEach(peer -> measure(peer, pace(peer), GLIMPSE));
        }
    }

    private static GatewayConnection connect(LabPeer peer) {
        return Boolean.getBoolean("interop.librarySigner")
                ? GatewayConnection.open(peer, "User1")
                : GatewayConnection.withNativeSigner(peer, "User1");
    }

    private static Pace pace(LabPeer peer) {
        return new Pace(CHAINCODE, () -> PeerCost.processorOf(peer));
    }

    private static void measure(LabPeer peer, Pace pace, Duration time) {
        try (GatewayConnection connection = connect(peer)) {
            pace.measure(connection.network(), time, TOGETHER);
        }
    }
}
