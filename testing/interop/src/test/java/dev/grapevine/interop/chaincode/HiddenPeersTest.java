package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Test;

/** Service discovery gives the same answers as a Go peer's, in a network with peers that have no external endpoint. That is Fabric's default. */
@FabricScenario
class HiddenPeersTest {
    private static final Map<String, String> HIDDEN = Map.of("CORE_PEER_GOSSIP_EXTERNALENDPOINT", "");
    private static final String CHANNEL = "--channel=" + FabricNetwork.CHANNEL;
    private static final List<List<String>> QUERIES = List.of(
            List.of("peers"),
            List.of("peers", CHANNEL),
            List.of("config", CHANNEL),
            List.of("endorsers", CHANNEL, "--chaincode=shop"));

    private FabricNetwork network;

    @Test
    void answersAsAVisibleAndAsAHiddenGoPeerDoes() throws Exception {
        try (FabricNetwork started = FabricNetwork.start("hidden-peers", Map.of("LAB_GOSSIP", "false"))) {
            network = started;
            GrapevineNode grapevine = network.joinGrapevine();
            network.peer1().stop();
            network.peer1().start(HIDDEN);
            try (ChaincodeServer _ = Shop.deploy(network, List.of(network.peer0(), network.peer1(), grapevine))) {
                assertSameAnswers(
                        grapevine, network.peer0(), List.of(grapevine, network.peer0(), network.peer0OfOrg2()));

                grapevine.stop();
                grapevine.start(HIDDEN);
                assertSameAnswers(grapevine, network.peer1(), List.of(network.peer0()));
            }
        }
    }

    private void assertSameAnswers(LabPeer ours, LabPeer theirs, List<LabPeer> listed) {
        for (List<String> query : QUERIES) {
            Await.eventually(Shop.SOON, () -> {
                String expected = answer(theirs, query);
                assertThat(answer(ours, query))
                        .as("%s beside %s", query, theirs)
                        .isEqualTo(expected);
                assertThat(expected)
                        .contains(
                                query.getFirst().equals("config")
                                        ? "OrdererMSP"
                                        : network.peer0().address());
                if (query.equals(List.of("peers", CHANNEL))) {
                    assertThat(expected)
                            .contains(listed.stream().map(LabPeer::address).toList())
                            .doesNotContain(network.peer1().address());
                }
            });
        }
    }

    /** A hidden peer that lists itself has its own identity in the answer, which is then left out. */
    private String answer(LabPeer asked, List<String> query) throws IOException {
        Command.Result result = network.discoverAs(
                "Admin", asked, query.getFirst(), query.subList(1, query.size()).toArray(String[]::new));
        assertThat(result.exit()).as(result.errors()).isZero();
        String own = SerializedIdentity.parseFrom(asked.serializedIdentity())
                .getIdBytes()
                .toStringUtf8();
        return sorted(new ObjectMapper().readTree(result.output()), own);
    }

    /** Writes JSON without the order of its lists and members, which Go leaves to chance. */
    private static String sorted(JsonNode json, String own) {
        if (json.isArray()) {
            return json.valueStream()
                    .map(entry -> sorted(entry, own))
                    .sorted()
                    .toList()
                    .toString();
        }
        boolean isHiddenSelf = json.path("Endpoint").asText().isEmpty()
                && json.path("Identity").asText().equals(own);
        return !json.isObject()
                ? json.toString()
                : json.propertyStream()
                        .filter(member -> !(isHiddenSelf && member.getKey().equals("Identity")))
                        .map(member -> member.getKey() + "=" + sorted(member.getValue(), own))
                        .sorted()
                        .toList()
                        .toString();
    }
}
