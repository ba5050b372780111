package dev.grapevine.cli.channel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.proto.admin.BlockSupply;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.PeerList;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("system")
class PeersCommandTest extends FakeNodeFixture {
    @Test
    void showsThePeersOfAChannel() {
        assertThat(run("peers", "-c", "lab").out()).contains("PKI-ID", "Org1MSP", "peer0:7051", "7");

        CommandRun run = run("peers", "-c", "lab", "--json");
        assertThat(run.json().at("/peers/0/pki_id").asText()).hasSize(64);
        assertThat(run.json().at("/peers/0/endpoint").asText()).isEqualTo("peer0:7051");
        assertThat(run.json().at("/peers/0/height").asLong()).isEqualTo(7);
    }

    @Test
    void aPeerThatAnEarlierReleaseListsWithoutAnEndpointHasAName() {
        node.hidden = true;

        assertThat(run("peers", "-c", "lab").out()).containsPattern("Org1MSP +\\(\\w+\\) ");
    }

    @Test
    void aDeniedAnswerIsToldFromAChannelThatTheNodeIsNotIn() {
        node.denyingDiscovery = true;

        assertThat(run("peers", "-c", "harbour").err()).contains("the node is not in channel harbour");
        assertThat(run("peers", "-c", "lab").err()).contains("members of channel lab only to its writers");
    }

    @Test
    void showsWhoLeadsTheNodesOwnOrganisation() {
        CommandRun run = run("peers", "-c", "lab", "--json");

        assertThat(run.json().at("/peers/0/leader").asBoolean(true)).isFalse();
        assertThat(run.json().at("/peers/1/leader").asBoolean()).isTrue();
        assertThat(run.json().at("/peers/2").has("leader")).isFalse();
        assertThat(run("peers", "-c", "lab").out()).contains("LEADER").containsPattern("peer1:7051 +7  leader");
    }

    @Test
    void aPlainFabricPeerIsShownWithoutLeaders() {
        node.plainFabric = true;

        CommandRun run = run("peers", "-c", "lab", "--json");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.json().at("/peers/1").has("leader")).isFalse();
        assertThat(run("peers", "-c", "lab").out()).contains("peer1:7051").doesNotContain("LEADER");
    }

    @Test
    void whoMayNotKnowTheLeaderSeesThePeersAndIsToldWhy() {
        node.refusingStatus = true;

        CommandRun run = run("peers", "-c", "lab");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("peer1:7051").doesNotContain("LEADER");
        assertThat(run.err()).contains("The leader is not shown", "readers of lab", "not-a-reader");
    }

    @Test
    void offlinePeersAreListedApartFromThoseThatScriptsCount() {
        node.peerLists.addAll(List.of(threePeers(), threePeers()));

        assertThat(run("peers", "-c", "lab").out().lines())
                .containsExactly(
                        "NAME   ORGANISATION  ENDPOINT     STATE    HEIGHT  LAG  ROLE      BLOCKS FROM  ORDERER",
                        "peer0  Org1MSP       public:7051  alive    7       0    leader    orderers     reached",
                        "peer1  Org1MSP       peer1:7051   alive    6       1    follower  peer0        not-tried",
                        "peer2  Org1MSP       -            offline  5       -    -         -            -",
                        "peer2 went offline at 1970-01-01T00:01:00Z: its port is closed.");
        JsonNode json = run("peers", "-c", "lab", "--json").json();
        assertThat(json.get("peers").findValuesAsText("endpoint")).containsExactly("peer1:7051", "public:7051");
        assertThat(json.get("peers").findValuesAsText("leader")).containsExactly("false", "true");
        assertThat(json.at("/peers/0/height").longValue()).isEqualTo(6);
        assertThat(json.at("/gone/0/reason").asText()).isEqualTo("its port is closed");
    }

    @Test
    void theReasonForThePeersRoleStandsApartFromTheTable() {
        node.peerLists.add(threePeers());

        assertThat(run("peers", "-c", "lab").err()).contains("peer0: Pulling, because it leads.");
    }

    @Test
    void theOnlyChannelAddsItsColumnsAndHidesNoPeer() {
        node.peerLists.addAll(
                List.of(members(), threePeers().toBuilder().removePeers(1).build()));

        assertThat(run("peers").out().lines())
                .containsExactly(
                        "NAME   ORGANISATION  ENDPOINT     STATE  PKI-ID            HEIGHT  LAG  ROLE    BLOCKS FROM  ORDERER",
                        "peer0  Org1MSP       public:7051  alive  0000000000000000  7       0    leader  orderers     reached",
                        "peer1  Org1MSP       peer1:7051   alive  1111111111111111  -       -    -       -            -");
    }

    @Test
    void theOnlyChannelAddsNothingToTheJson() {
        node.peerLists.addAll(List.of(members(), threePeers()));

        assertThat(run("peers", "--json").out()).contains("peer1").doesNotContain("channel", "height", "leader");
    }

    @Test
    void noChannelIsChosenAmongSeveral() {
        assertThat(run("channel", "join", "--snapshot", "/snapshots/harbour").exitCode())
                .isZero();
        node.peerLists.addAll(List.of(members(), threePeers()));

        assertThat(run("peers").out()).contains("peer1").doesNotContain("HEIGHT");
    }

    @Test
    void aPeerThatDoesNotNameItsChannelsStillListsItsMembers() {
        node.refusingProposals = true;
        node.peerLists.add(members());

        assertThat(run("peers").out()).contains("peer1").doesNotContain("HEIGHT");
    }

    @Test
    @Tag("full")
    @Timeout(30)
    void aPeerWhoseEndorserHangsStillListsItsMembers() {
        node.ignoringProposals = true;
        node.peerLists.add(members());

        assertThat(run("peers").out()).contains("peer1").doesNotContain("HEIGHT");
    }

    @Test
    @Tag("full")
    void watchPrintsChangesAndOutlastsAnOutageUntilItsOutputIsClosed() {
        PeerList two = threePeers().toBuilder().removePeers(2).build();
        PeerList outage = PeerList.getDefaultInstance();
        node.peerLists.addAll(List.of(two, two, threePeers(), outage, outage, threePeers()));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        PrintWriter pipe = new PrintWriter(out) {
            @Override
            public boolean checkError() {
                return node.peerLists.isEmpty();
            }
        };

        int exitCode = CommandRun.commandLine()
                .setOut(pipe)
                .setErr(new PrintWriter(err))
                .execute(withAdmin(List.of("peers", "-c", "lab", "--watch", "--json", "--peer", node.address())));

        assertThat(exitCode).isZero();
        assertThat(out.toString().lines().map(line -> line.contains("peer2"))).containsExactly(false, true, true);
        assertThat(err.toString()).containsOnlyOnce("the peer is stopping");
    }

    private static PeerList members() {
        return PeerList.newBuilder()
                .addPeers(listed(0).clearHeight())
                .addPeers(listed(1).clearHeight())
                .build();
    }

    private static PeerList threePeers() {
        return PeerList.newBuilder()
                .addPeers(listed(0)
                        .setExternalEndpoint("public:7051")
                        .setLag(0)
                        .setSupply(BlockSupply.newBuilder()
                                .setRole(BlockSupply.Role.ROLE_LEADER)
                                .setSource(BlockSupply.Source.SOURCE_ORDERERS)
                                .setOrderer(BlockSupply.Orderer.ORDERER_REACHED)
                                .setExplanation("Pulling, because it leads.")
                                .setSupplier(true)))
                .addPeers(listed(1)
                        .setLag(1)
                        .setSupply(BlockSupply.newBuilder()
                                .setRole(BlockSupply.Role.ROLE_FOLLOWER)
                                .setSource(BlockSupply.Source.SOURCE_PEERS)
                                .setOrderer(BlockSupply.Orderer.ORDERER_NOT_TRIED)))
                .addPeers(listed(2).setState(ListedPeer.State.GONE).setSince(60).setReason("its port is closed"))
                .build();
    }

    private static ListedPeer.Builder listed(int number) {
        return ListedPeer.newBuilder()
                .setName("peer" + number)
                .setPkiId(String.valueOf(number).repeat(64))
                .setOrganisation("Org1MSP")
                .setInternalEndpoint("peer" + number + ":7051")
                .setHeight(7L - number);
    }
}
