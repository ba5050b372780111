package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Connecting to bootstrap and anchor peers. */
class ConnectTest {
    private final TestNetwork network = new TestNetwork(1);

    private static List<SignedGossipMessage> requests(TestPeer peer) {
        return peer.comm.sent.stream()
                .filter(message -> message.message().hasMemReq())
                .toList();
    }

    private static boolean carriesSecret(SignedGossipMessage request) {
        return request.message().getMemReq().getSelfInformation().hasSecretEnvelope();
    }

    @Test
    void ourOwnEndpointIsNotConnectedToWhateverItIsCalled() {
        TestPeer peer = network.peer(
                        TestNetwork.ORG1,
                        "peer",
                        DiscoveryConfig.of(SettingValues.DEFAULTS
                                .with(MembershipKeys.ENDPOINT, "peer:7051")
                                .with(MembershipKeys.EXTERNAL_ENDPOINT, "gate:443")
                                .with(
                                        MembershipKeys.BOOTSTRAP,
                                        List.of("localhost:7051", "127.0.0.1:7051", "peer:7051", "gate:443"))))
                .start();

        network.run(Duration.ofMinutes(1));

        assertThat(peer.comm.shakenHands).isEmpty();
    }

    @Test
    void ourselvesFoundUnderAnotherNameAreLeftAlone() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer").start();
        network.isAlsoAt("gate:443", peer);
        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(TestNetwork.CHANNEL, List.of(new AnchorPeer(TestNetwork.ORG1, "gate", 443)));

        network.run(Duration.ofMinutes(5));

        assertThat(peer.comm.shakenHands).containsExactly("gate:443");
        assertThat(peer.comm.sent).isEmpty();
    }

    @Test
    void aBootstrapPeerOfAnotherOrganisationIsProbedAgainAndAgainButNeverAsked() {
        network.peer(TestNetwork.ORG2, "foreign").start();
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "foreign:7051").start();

        network.run(Duration.ofMinutes(2));

        assertThat(peer.comm.shakenHands).hasSizeGreaterThan(5);
        assertThat(requests(peer)).isEmpty();
    }

    @Test
    void anAnchorOfAnotherOrganisationIsAskedAlthoughABootstrapEntryNamesItToo() {
        TestPeer foreign = network.open(TestNetwork.ORG2, "foreign");
        TestPeer peer = network.open(TestNetwork.ORG1, "peer", "foreign-gate:443");
        network.run(Duration.ofMinutes(2));

        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(TestNetwork.CHANNEL, List.of(new AnchorPeer(TestNetwork.ORG2, "foreign-gate", 443)));
        network.run(Duration.ofSeconds(2));

        assertThat(foreign.sees(peer)).isTrue();
        assertThat(requests(peer)).noneMatch(ConnectTest::carriesSecret);
    }

    @Test
    void anAnchorIsAskedOnceAConfigurationListsItUnderItsTrueOrganisation() {
        TestPeer foreign = network.open(TestNetwork.ORG2, "foreign");
        TestPeer peer = network.open(TestNetwork.ORG1, "peer");
        network.run(Duration.ofMillis(1));
        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(TestNetwork.CHANNEL, List.of(new AnchorPeer(TestNetwork.ORG1, "foreign-gate", 443)));
        network.run(Duration.ofMinutes(2));

        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(TestNetwork.CHANNEL, List.of(new AnchorPeer(TestNetwork.ORG2, "foreign-gate", 443)));
        network.run(Duration.ofSeconds(2));

        assertThat(foreign.sees(peer)).isTrue();
    }

    @Test
    void theFirstMemberAfterALongTimeAloneEndsTheBackoffOfAllBootstrapPeers() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "late:7051").start();
        network.run(Duration.ofMinutes(5));
        int attempts = peer.comm.shakenHands.size();
        network.time.runUntil(() -> peer.comm.shakenHands.size() > attempts, Duration.ofMinutes(1));
        network.run(Duration.ofSeconds(1));

        TestPeer late = network.peer(TestNetwork.ORG1, "late").start();
        network.peer(TestNetwork.ORG1, "visitor", "peer:7051").start();
        network.run(Duration.ofSeconds(2));

        assertThat(peer.sees(late)).isTrue();
    }

    @Test
    void aBootstrapPeerThatAppearsLateIsFoundAndTheFirstRequestCarriesTheSecret() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "late:7051").start();
        network.run(Duration.ofMinutes(5));

        TestPeer late = network.peer(TestNetwork.ORG1, "late").start();
        network.run(Duration.ofSeconds(30));

        assertThat(peer.sees(late)).isTrue();
        assertThat(late.sees(peer)).isTrue();
        assertThat(carriesSecret(requests(peer).get(0))).isTrue();
        assertThat(requests(peer).get(0).message().getNonce()).isNotZero();
    }

    @Test
    void theSameRequestIsSentAgainUntilItIsAnswered() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "boot:7051").start();
        TestPeer boot = network.peer(TestNetwork.ORG1, "boot").start();
        network.loseMessages(1);
        network.run(Duration.ofSeconds(30));
        assertThat(requests(peer)).hasSizeGreaterThan(2);
        assertThat(requests(peer))
                .extracting(SignedGossipMessage::wire)
                .containsOnly(requests(peer).get(0).wire());

        network.loseMessages(0);
        network.run(Duration.ofSeconds(60));

        assertThat(peer.sees(boot)).isTrue();
    }

    @Test
    void aBootstrapPeerThatIsLostAfterItsProbeIsFoundAgainWithAnotherIdentity() {
        TestPeer old = network.peer(TestNetwork.ORG1, "boot").start();
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "boot:7051").start();
        network.loseMessages(1);
        network.run(Duration.ofSeconds(1));
        old.crash();
        network.loseMessages(0);
        network.run(Duration.ofHours(3));

        TestPeer renewed = network.peer(TestNetwork.ORG1, "renewed").start();
        network.isAlsoAt("boot:7051", renewed);
        network.run(Duration.ofMinutes(1));

        assertThat(peer.sees(renewed)).isTrue();
    }

    @Test
    void aBootstrapPeerThatIsAbsentIsTriedForEver() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "absent:7051").start();
        network.run(Duration.ofHours(3));
        int attempts = peer.comm.shakenHands.size();

        network.run(Duration.ofMinutes(1));

        assertThat(peer.comm.shakenHands).hasSizeGreaterThan(attempts);
    }

    @Test
    void stoppingEndsTheAttempts() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", "absent:7051").start();
        network.run(Duration.ofSeconds(10));
        peer.discovery.stop();
        int attempts = peer.comm.shakenHands.size();

        network.run(Duration.ofHours(1));

        assertThat(peer.comm.shakenHands).hasSize(attempts);
    }

    @Test
    void oneEndpointIsConnectedToOnceAtATimeHoweverOftenItIsNamed() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer").start();
        network.run(Duration.ofMillis(1));
        List<AnchorPeer> anchors = List.of(
                new AnchorPeer(TestNetwork.ORG1, "absent", 7051), new AnchorPeer(TestNetwork.ORG1, "absent", 7051));

        peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, anchors);
        peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, anchors);

        assertThat(peer.comm.shakenHands).hasSize(1);
    }

    @Test
    void anAnchorThatIsRemovedIsNotDialledAnyMore() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer").start();
        network.run(Duration.ofMillis(1));

        peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, List.of(anchor("old")));
        network.run(Duration.ofMinutes(2));
        peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, List.of(anchor("new")));
        network.run(Duration.ofMinutes(2));
        peer.discovery.dialling().connector().removeAnchors(TestNetwork.CHANNEL);
        List<String> dialled = List.copyOf(peer.comm.shakenHands);
        network.run(Duration.ofHours(1));

        assertThat(dialled.subList(0, dialled.indexOf("new:7051"))).containsOnly("old:7051");
        assertThat(dialled.subList(dialled.indexOf("new:7051"), dialled.size())).containsOnly("new:7051");
        assertThat(peer.comm.shakenHands).isEqualTo(dialled);
    }

    @Test
    void aNewConfigurationDialsOnlyTheAnchorsThatAreNewOrLost() {
        network.peer(TestNetwork.ORG1, "steady").start();
        network.peer(TestNetwork.ORG1, "added").start();
        network.isAlsoAt("alias:7051", network.peer(TestNetwork.ORG1, "hidden").start());
        TestPeer lost = network.peer(TestNetwork.ORG1, "lost").start();
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer").start();
        network.run(Duration.ofMillis(1));
        List<AnchorPeer> anchors = new ArrayList<>(List.of(anchor("steady"), anchor("alias"), anchor("lost")));
        peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, anchors);
        network.run(Duration.ofSeconds(10));
        assertThat(peer.sees(lost)).isTrue();
        lost.crash();
        assertThat(network.time.runUntil(() -> !peer.sees(lost), Duration.ofMinutes(2)))
                .isTrue();
        peer.comm.shakenHands.clear();

        anchors.add(anchor("added"));
        peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, anchors);

        assertThat(peer.comm.shakenHands).containsExactly("lost:7051", "added:7051");
    }

    private static AnchorPeer anchor(String host) {
        return new AnchorPeer(TestNetwork.ORG1, host, 7051);
    }

    @Test
    void anAnchorOfOurOrganisationMustBeOneAndOneOfAnotherMayBeAny() {
        TestPeer foreign = network.peer(
                        TestNetwork.ORG2,
                        "foreign",
                        DiscoveryConfig.of(SettingValues.DEFAULTS
                                .with(MembershipKeys.ENDPOINT, "foreign:7051")
                                .with(MembershipKeys.EXTERNAL_ENDPOINT, "foreign-gate:443")))
                .start();
        TestPeer peer = network.peer(
                        TestNetwork.ORG1,
                        "peer",
                        DiscoveryConfig.of(SettingValues.DEFAULTS
                                .with(MembershipKeys.ENDPOINT, "peer:7051")
                                .with(MembershipKeys.EXTERNAL_ENDPOINT, "gate:443")))
                .start();
        network.run(Duration.ofMillis(1));

        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(TestNetwork.CHANNEL, List.of(new AnchorPeer(TestNetwork.ORG1, "foreign-gate", 443)));
        network.run(Duration.ofSeconds(1));
        assertThat(requests(peer)).isEmpty();

        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(TestNetwork.CHANNEL, List.of(new AnchorPeer(TestNetwork.ORG3, "foreign", 7051)));
        network.run(Duration.ofSeconds(1));
        assertThat(requests(peer)).noneMatch(ConnectTest::carriesSecret).isNotEmpty();
        assertThat(peer.sees(foreign)).isTrue();
        assertThat(foreign.discovery.membership().lookup(peer.pkiId()))
                .hasValueSatisfying(
                        member -> assertThat(member.internalEndpoint()).isEmpty());
    }

    @Test
    void anchorsWithoutHostOrPortAndForeignOnesOfAPeerWithoutExternalEndpointArePassedOver() {
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer").start();
        network.run(Duration.ofMillis(1));

        peer.discovery
                .dialling()
                .connector()
                .connectToAnchors(
                        TestNetwork.CHANNEL,
                        List.of(
                                new AnchorPeer(TestNetwork.ORG1, "", 7051),
                                new AnchorPeer(TestNetwork.ORG1, "host", 0),
                                new AnchorPeer(TestNetwork.ORG2, "foreign", 7051)));

        assertThat(peer.comm.shakenHands).isEmpty();
    }

    @Test
    void tenPeersWithThreeAnchorsOfWhichOneAppearsLateFormOneView() {
        List<AnchorPeer> anchors = List.of(
                new AnchorPeer(TestNetwork.ORG1, "late", 7051),
                new AnchorPeer(TestNetwork.ORG1, "never", 7051),
                new AnchorPeer(TestNetwork.ORG1, "nowhere", 7051));
        List<TestPeer> peers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            TestPeer peer = network.peer(TestNetwork.ORG1, "p" + i).start();
            peer.loop.execute(
                    () -> peer.discovery.dialling().connector().connectToAnchors(TestNetwork.CHANNEL, anchors));
            peers.add(peer);
        }
        network.run(Duration.ofSeconds(60));

        peers.add(network.peer(TestNetwork.ORG1, "late").start());

        assertThat(network.time.runUntil(() -> network.everybodySees(peers), Duration.ofSeconds(60)))
                .isTrue();
    }
}
