package dev.grapevine.interop.chaincode;

import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The sample chaincode under the name {@code shop}, which any one peer of Org1 can endorse. */
final class Shop {
    static final Duration SOON = Duration.ofSeconds(90);

    private Shop() {}

    /** Deploys the chaincode and serves it. Of Org1, only the given peers have it installed. */
    static ChaincodeServer deploy(FabricNetwork network, List<LabPeer> peers) {
        List<String> definition =
                List.of("-n", "shop", "--address=127.0.0.1:" + ChaincodeServer.PORT, "--policy=OR('Org1MSP.peer')");
        List<String> ofOrg1 = new ArrayList<>(definition);
        peers.stream().skip(1).forEach(peer -> ofOrg1.add("--install-on=" + peer.address()));
        LabPeer other = network.peer0OfOrg2();
        network.chaincodeCommand(peers.get(0), "deploy", FabricNetwork.CHANNEL, ofOrg1);
        FabricNetwork.awaitHeight(SOON, peers.get(0).height(), network.goPeers());
        Await.until(SOON, "Org2 sees Org1", () -> other.members().containsPeersByOrg("Org1MSP"));
        String deployed = network.chaincodeCommand(other, "deploy", FabricNetwork.CHANNEL, definition);
        FabricNetwork.awaitHeight(SOON, other.height(), peers);
        return new ChaincodeServer(ShimProcesses.packageId(deployed));
    }

    static GatewayClient.Call put(String key) {
        return GatewayClient.Call.of("shop", List.of("put", key, "value"));
    }
}
