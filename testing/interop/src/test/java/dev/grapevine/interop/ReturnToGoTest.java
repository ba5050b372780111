package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.RawBroadcast;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.client.Transaction;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.PreparedTransaction;
import org.junit.jupiter.api.Test;

/** The only peer of Org2 goes from Go to Grapevine, back, and to Grapevine again. No other peer ever holds its private data. */
@FabricScenario
class ReturnToGoTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String NAME = "private";
    private static final String COLLECTIONS = """
            [{"name": "shared", "policy": "OR('Org2MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 0},
             {"name": "org2", "policy": "OR('Org2MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 0}]
            """;

    private final List<String> keys = new ArrayList<>();

    @Test
    void theOnlyPeerOfAnOrganisationHasEveryPrivateValueAfterEachChange() throws Exception {
        try (FabricNetwork network = FabricNetwork.start("hand-back");
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GoPeer peer = network.peer0OfOrg2();
            chaincode.defineWithCollections(NAME, 1, network.peer0().address(), COLLECTIONS);
            keep(chaincode, peer, "first-on-go");

            GrapevineNode node = network.takeOver(peer);
            assertHasAll(chaincode, peer);
            keep(chaincode, peer, "first-on-grapevine");
            // An approval is private data of the organisation, too.
            chaincode.defineWithCollections(NAME, 2, network.peer0().address(), COLLECTIONS);
            keep(chaincode, peer, "second-on-grapevine");
            keepWhileDown(network, peer, "uncommitted-on-grapevine", node::stop);

            assertThat(node.command("ledger", "hand-back")).contains("5 committed, 2 uncommitted, 0 by");
            assertThat(node.command("ledger", "hand-back")).contains("0 committed, 0 uncommitted, 7 by");
            peer.log().mark();
            peer.start();
            assertHasAll(chaincode, peer);
            assertThat(peer.log().says("Could not fetch")).isFalse();
            keep(chaincode, peer, "second-on-go");
            keepWhileDown(network, peer, "uncommitted-on-go", peer::stop);

            node.start();
            assertHasAll(chaincode, peer);
        }
    }

    /** A purge trims the write set that has deleted two other keys and written one, so the Go peer cannot be given that write set. */
    @Test
    void aKeyThatWasDeletedTogetherWithAPurgedOneStaysDeleted() throws Exception {
        Map<String, String> noWait = Map.of("CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s");
        try (FabricNetwork network = FabricNetwork.start("hand-back-deletion", noWait);
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GoPeer peer = network.peer0OfOrg2();
            chaincode.defineWithCollections(NAME, 1, network.peer0().address(), COLLECTIONS);
            keep(chaincode, peer, "purged");
            keep(chaincode, peer, "written-on-go");
            GrapevineNode node = network.takeOver(peer);
            assertHasAll(chaincode, peer);
            keep(chaincode, peer, "written-on-grapevine");
            List<String> deleted = List.copyOf(keys);
            submit(peer, "forget", deleted);
            submit(peer, "purge", List.of("shared"));
            keys.clear();
            keep(chaincode, peer, "last");
            node.stop();

            Command.Result first = node.attempt("ledger", "hand-back");
            assertThat(first.exit()).isOne();
            assertThat(first.output())
                    .contains(
                            "will remove without their write sets: 2", "private/shared keyHash=", "will have wrong: 1")
                    .doesNotContain("forgotten");
            assertThat(node.attempt("ledger", "hand-back", "--show-keys").output())
                    .contains("key=\"forgotten\" will be unreadable");
            peer.start();

            assertHasAll(chaincode, peer);
            assertThat(chaincode.recall(NAME, "forgotten", peer).errors()).contains("is not available");
            // A value without its hash would fail the read with another message.
            for (String key : deleted) {
                assertThat(chaincode.recall(NAME, key, peer).errors()).contains("there is no " + key);
            }
        }
    }

    /** The erasure deletes the Go peer's ledgers, so the Go peer joins anew, and takes all private data from its transient store. */
    @Test
    void afterAnErasureTheGoPeerJoinsAgainAndHasEverythingButThePurgedValue() throws Exception {
        Map<String, String> noWait = Map.of("CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s");
        try (FabricNetwork network = FabricNetwork.start("hand-back-erasure", noWait);
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GoPeer peer = network.peer0OfOrg2();
            chaincode.defineWithCollections(NAME, 1, network.peer0().address(), COLLECTIONS);
            keep(chaincode, peer, "purged");
            keep(chaincode, peer, "written-on-go");

            GrapevineNode node = network.takeOver(peer);
            assertHasAll(chaincode, peer);
            keep(chaincode, peer, "written-on-grapevine");
            submit(peer, "purge", List.of("shared"));
            keys.remove("purged");
            assertThat(node.command(
                            "ledger",
                            "erase",
                            "--identity=" + peer.organisation().user("Admin")))
                    .contains("all purged data is erased");
            assertThat(node.log().says("Deleted the replaced Go peer's ledgers"))
                    .isTrue();
            node.stop();
            node.command("ledger", "hand-back");

            // The lab joins a Go peer that starts without the channel.
            peer.log().mark();
            peer.start();
            assertThat(peer.log().says("Created ledger [lab] with genesis block"))
                    .isTrue();
            assertHasAll(chaincode, peer);
            assertThat(chaincode.recall(NAME, "purged", peer).errors()).contains("there is no purged");
            keep(chaincode, peer, "second-on-go");

            peer.stop();
            node.start();
            assertHasAll(chaincode, peer);
        }
    }

    private void submit(GoPeer address, String function, List<String> arguments) throws Exception {
        try (GatewayConnection client = GatewayConnection.open(address, "User1")) {
            client.network()
                    .getContract(NAME)
                    .newProposal(function)
                    .addArguments(arguments.toArray(String[]::new))
                    .putTransient("key", "purged")
                    .setEndorsingOrganizations("Org2MSP")
                    .build()
                    .endorse()
                    .submit();
        }
    }

    private void keep(SampleChaincode chaincode, GoPeer address, String key) {
        Command.Result made = chaincode.keep(NAME, key, address, List.of("--waitForEvent"));
        assertThat(made.exit()).as(made.errors()).isZero();
        keys.add(key);
    }

    /** Has the peer endorse a transaction that is ordered only after the peer has stopped. */
    private void keepWhileDown(FabricNetwork network, GoPeer address, String key, Runnable stop) throws Exception {
        try (GatewayConnection client = GatewayConnection.open(address, "User1")) {
            Transaction endorsed = client.network()
                    .getContract(NAME)
                    .newProposal("keep")
                    .addArguments(key)
                    .putTransient("value", "of " + key)
                    .putTransient("price", "99")
                    .setEndorsingOrganizations("Org2MSP")
                    .build()
                    .endorse();
            Envelope unsigned =
                    PreparedTransaction.parseFrom(endorsed.getBytes()).getEnvelope();
            stop.run();
            Envelope signed = unsigned.toBuilder()
                    .setSignature(client.sign(endorsed.getDigest()))
                    .build();
            assertThat(RawBroadcast.submit("localhost:17050", network.orderers(), signed.toByteString())
                            .getStatus())
                    .isEqualTo(Status.SUCCESS);
        }
        keys.add(key);
    }

    private void assertHasAll(SampleChaincode chaincode, GoPeer address) {
        keys.forEach(key -> Await.until(SOON, address + " has " + key, () -> chaincode.has(NAME, key, address)));
    }
}
