package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.gossipservice.health.MemberFindings;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.replication.page.NetworkView;
import dev.grapevine.replication.page.PeerFields;
import dev.grapevine.replication.page.PeerLists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class NetworkViewTest {
    private static final Duration A_WHILE = Duration.ofSeconds(30);

    @Test
    void aChannelMissesTheDeadThatWereInItAndNoOthers() {
        Scenario scenario = Scenario.running(1, 3);
        SimulatedPeer watcher = scenario.peer(0);
        SimulatedPeer member = scenario.peer(1);
        SimulatedPeer outsider = scenario.peer(2);
        outsider.node().leave(scenario.network().channel());
        scenario.within(Duration.ofSeconds(30), "the leave is known", () -> watcher.channelMembers() == 1);

        member.crash();
        outsider.crash();
        scenario.within(Duration.ofSeconds(60), "both are missed", () -> watcher.membersAlive() == 0);

        NetworkView view = NetworkView.of(watcher.node());
        assertThat(gone(view.peers())).hasSize(2);
        assertThat(gone(view.channels().get(0).members()))
                .extracting(ListedPeer::getPkiId)
                .containsExactly(member.pkiId().hex());
    }

    @Test
    void aStoppedPeerBelongsToTheChannelUnlessItHasLeftOrIsRevoked() {
        Scenario scenario = Scenario.running(1, 4);
        SimulatedPeer watcher = scenario.peer(0);
        List<SimulatedPeer> stopped = scenario.peers().subList(1, 4);
        stopped.get(0).node().leave(scenario.network().channel());
        scenario.within(A_WHILE, "the leave is known", () -> watcher.channelMembers() == 2);
        stopped.forEach(SimulatedPeer::leave);
        scenario.within(A_WHILE, "all are missed", () -> watcher.membersAlive() == 0);

        scenario.revoke(stopped.get(1));
        scenario.orderConfiguration();
        scenario.network().run(A_WHILE);

        assertThat(stopped)
                .map(peer -> watcher.node().belongsTo(watcher.channel().orElseThrow(), peer.pkiId()))
                .containsExactly(false, false, true);
    }

    @Test
    void allPeersGiveTheSamePictureOfStaticLeaders() {
        Scenario scenario = Scenario.starting(1, 0, Scenario.ORG1);
        for (int number = 0; number < 3; number++) {
            boolean leads = number < 2;
            scenario.network()
                    .addPeer(
                            Scenario.ORG1,
                            number,
                            settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false)
                                    .with(ElectionKeys.ORG_LEADER, leads))
                    .start();
        }
        scenario.order(3);
        assertThat(agreed(scenario))
                .containsExactly("leader orderers reached", "leader orderers reached", "follower peers not-tried");

        scenario.network().cutOffFromOrdering(scenario.peers().subList(0, 2));
        assertThat(agreed(scenario))
                .containsExactly("leader peers failing", "leader peers failing", "stand-in orderers reached");

        scenario.network().cutOffFromOrdering(scenario.peers());
        assertThat(agreed(scenario))
                .containsExactly("leader none failing", "leader none failing", "follower none failing");

        scenario.network().cutOffFromOrdering(List.of());
        assertThat(agreed(scenario))
                .containsExactly("leader orderers reached", "leader orderers reached", "follower peers not-tried");
    }

    @Test
    @Tag("full")
    void thirtyPeersAgreeAlsoOnThoseThatAreNotTheirNeighbours() {
        Scenario scenario = Scenario.running(1, 30);
        assertThat(agreed(scenario))
                .containsOnly("leader orderers reached", "follower peers not-tried")
                .containsOnlyOnce("leader orderers reached");

        scenario.network().cutOffFromOrdering(scenario.peers());
        assertThat(agreed(scenario)).containsOnly("leader none failing", "follower none failing");
    }

    @Test
    void theStreamOfALeaderWithoutExtensionsIsUnknown() {
        Scenario scenario = Scenario.running(1, 1, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        SimulatedPeer watcher = scenario.network().addPeer(Scenario.ORG1, 1, settings -> settings);
        scenario.network().cutOffFromOrdering(List.of(watcher));
        watcher.start();
        scenario.network().run(A_WHILE);

        assertThat(supply(members(watcher), scenario.peer(0))).isEqualTo("leader unknown unknown");
        assertThat(supply(members(watcher), watcher)).isEqualTo("follower peers failing");
    }

    @Test
    void theLagIsTheDistanceToTheHighestPeer() {
        Scenario scenario = Scenario.running(1, 1);
        SimulatedPeer slow = scenario.network().addPeer(Scenario.ORG1, 1, settings -> settings);
        slow.syncIn(Duration.ofHours(1));
        slow.start();
        scenario.order(3);
        scenario.network().run(A_WHILE);

        assertThat(row(members(scenario.peer(0)), slow).getLag()).isEqualTo(3);
        assertThat(row(members(slow), scenario.peer(0)).getLag()).isZero();
    }

    @Test
    void aHeightThatHasReachedOnlyNeighboursIsNotShownAsLag() {
        Scenario scenario = Scenario.runningTwoOrganisations(1, 6);
        scenario.order(3);
        scenario.network().run(Duration.ofSeconds(5));
        assertThat(scenario.peers().stream().flatMap(peer -> peer.channel().orElseThrow().peers().stream()))
                .as("outdated heights")
                .anyMatch(peer -> peer.ledgerHeight() < 4);

        PeerQuery query = PeerQuery.newBuilder()
                .setChannel(scenario.network().channel().name())
                .build();
        List<PeerList> lists = new ArrayList<>();
        scenario.peers().forEach(peer -> PeerLists.ask(peer.node(), peer.loop(), query, lists::add));
        scenario.network().run(Duration.ofSeconds(1));

        assertThat(lists)
                .hasSize(12)
                .flatMap(PeerList::getPeersList)
                .extracting(ListedPeer::getLag)
                .containsOnly(0L);
    }

    @Test
    void aForgottenPeerStaysListedForADayWithoutAFinding() {
        Scenario scenario = Scenario.running(1, 4);
        SimulatedPeer watcher = scenario.peer(0);
        SimulatedPeer leaver = scenario.peer(3);
        long time = watcher.loop().wallTime().getEpochSecond();
        leaver.leave();
        scenario.network().run(A_WHILE);
        assertThat(findings(watcher))
                .contains(row(members(watcher), leaver).getName() + " (it sent a leave message)")
                .doesNotContain("no peer is left");

        scenario.within(
                Duration.ofMinutes(20),
                "it is forgotten",
                () -> watcher.node().membership().lookup(leaver.pkiId()).isEmpty());
        scenario.network().run(A_WHILE);
        assertThat(row(members(watcher), leaver).getReason()).isEqualTo("it sent a leave message");
        assertThat(row(members(watcher), leaver).getSince()).isBetween(time, time + 2);
        assertThat(findings(watcher)).isEmpty();

        watcher.loop().setClockOffset(Duration.ofDays(1));
        assertThat(gone(members(watcher))).isEmpty();
    }

    /** A Go peer that has only heard of a dead peer lists it for ever, so the others learn it again after they have forgotten it. */
    @Test
    void aPeerThatIsOnlyKnownFromTheListsOfOthersRaisesNoFinding() {
        Scenario scenario = Scenario.running(1, 3, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        SimulatedPeer retired = scenario.peer(2);
        retired.crash();
        scenario.network().run(Duration.ofMinutes(1));
        SimulatedPeer newcomer = scenario.network()
                .addPeer(Scenario.ORG1, 3, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        newcomer.start();
        scenario.network().run(A_WHILE);

        assertThat(findings(scenario.peer(0))).contains("has offline peers");
        assertThat(gone(members(newcomer))).hasSize(1);
        assertThat(findings(newcomer)).isEmpty();
    }

    @Test
    void anOrganisationWithoutPeersIsReportedWhileItsAnchorIsRedialled() {
        Scenario scenario = Scenario.runningTwoOrganisations(1, 1);
        SimulatedPeer watcher = scenario.peer(0);
        SimulatedPeer anchor = scenario.peer(1);
        assertThat(row(members(watcher), anchor).hasSupply()).isFalse();

        anchor.crash();
        scenario.network().run(Duration.ofMinutes(90));
        assertThat(watcher.node()
                        .gossipChannel(scenario.network().channel())
                        .orElseThrow()
                        .stateInfoOf(anchor.pkiId()))
                .isEmpty();
        assertThat(findings(watcher)).contains("no peer is left of Org2MSP");

        anchor.start();
        scenario.network().run(A_WHILE);
        assertThat(findings(watcher)).isEmpty();
        assertThat(gone(members(watcher))).isEmpty();
    }

    @Test
    void aPeerThatReturnsWithAnotherCertificateIsListedOnce() {
        Scenario scenario = Scenario.running(1, 2);
        SimulatedPeer watcher = scenario.peer(0);
        scenario.peer(1).leave();
        scenario.network().run(A_WHILE);
        SimulatedPeer renewed =
                scenario.network().addPeer(Scenario.ORG1, 2, settings -> SimulatedAddresses.settings(Scenario.ORG1, 1));
        renewed.start();
        scenario.within(A_WHILE, "it is back", () -> watcher.believesAlive(renewed));
        assertThat(gone(members(watcher))).isEmpty();
        assertThat(findings(watcher)).isEmpty();

        scenario.network().run(A_WHILE);
        renewed.crash();
        scenario.network().run(A_WHILE);
        assertThat(gone(members(watcher)))
                .extracting(ListedPeer::getPkiId)
                .containsExactly(renewed.pkiId().hex());
    }

    @Test
    void aPeerSaysWhyItPullsAndThatItLeavesOutGoPeers() {
        Scenario scenario = Scenario.running(1, 1);
        SimulatedPeer leader = scenario.peer(0);
        assertThat(PeerFields.of(row(members(leader), leader)))
                .containsEntry("duty", "LEADING")
                .containsEntry(
                        "explanation",
                        "Pulling for the organisation, because it is elected or configured as a leader.");

        scenario.network()
                .addPeer(Scenario.ORG1, 1, settings -> settings.with(ExtensionKeys.EXTENSIONS, false))
                .start();
        scenario.network().run(A_WHILE);

        assertThat(row(members(leader), leader).getSupply().getExplanation()).contains("pushes no blocks to Go peers");
    }

    @Test
    void theFindingNamesFivePeers() {
        Scenario scenario = Scenario.running(1, 8);
        scenario.peers().subList(1, 8).forEach(SimulatedPeer::leave);
        scenario.network().run(A_WHILE);

        assertThat(findings(scenario.peer(0))).endsWith(") and 2 more");
    }

    /** Lets the network settle, checks that all peers have one list, and returns each peer's supply. */
    private static List<String> agreed(Scenario scenario) {
        scenario.network().run(A_WHILE);
        PeerList list = shared(scenario.peer(0));
        assertThat(scenario.peers().stream().map(NetworkViewTest::shared)).containsOnly(list);
        return scenario.peers().stream().map(peer -> supply(list, peer)).toList();
    }

    /** Returns a peer's list without the reason for its own role, which only that peer knows. */
    private static PeerList shared(SimulatedPeer watcher) {
        PeerList.Builder list = members(watcher).toBuilder();
        list.getPeersBuilderList().stream()
                .filter(row -> row.getPkiId().equals(watcher.pkiId().hex()))
                .forEach(row -> row.getSupplyBuilder().clearDuty().clearExplanation());
        return list.build();
    }

    private static String supply(PeerList list, SimulatedPeer peer) {
        Map<String, Object> fields = PeerFields.of(row(list, peer));
        return fields.get("role") + " " + fields.get("source") + " " + fields.get("orderer");
    }

    private static PeerList members(SimulatedPeer watcher) {
        return NetworkView.of(watcher.node()).channels().get(0).members();
    }

    private static ListedPeer row(PeerList list, SimulatedPeer peer) {
        return list.getPeersList().stream()
                .filter(row -> row.getPkiId().equals(peer.pkiId().hex()))
                .findFirst()
                .orElseThrow();
    }

    private static List<ListedPeer> gone(PeerList list) {
        return list.getPeersList().stream()
                .filter(peer -> peer.getState() == ListedPeer.State.GONE)
                .toList();
    }

    private static String findings(SimulatedPeer watcher) {
        return MemberFindings.of(watcher.node()).stream()
                .map(HealthFinding::reason)
                .collect(Collectors.joining("\n"));
    }
}
