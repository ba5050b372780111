package dev.grapevine.replication.privdata;

import static dev.grapevine.replication.privdata.ModelChain.ORG1;
import static dev.grapevine.replication.privdata.ModelChain.ORG2;
import static dev.grapevine.replication.privdata.ModelChain.ORG3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.gossipservice.privdata.AnchorContacts;
import dev.grapevine.gossipservice.privdata.PushForwarder;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.replication.privdata.ModelNetwork.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The peer {@code us} stores no private data, and {@code endorser} pushes to it. */
class PushForwarderTest extends FetchingFixture implements AnchorContacts.Network {
    private static final int MEMORY = 200_000;

    private final VirtualTime.Node loop = network.time.newNode();
    private final SharedBytes memory = new SharedBytes(() -> MEMORY);
    private final List<String> failures = new ArrayList<>();
    private final List<AnchorPeer> anchors = new ArrayList<>();
    private final List<String> dialled = new ArrayList<>();
    private final PushForwarder forwarder = new PushForwarder(
            ModelChain.CHANNEL,
            new PushForwarder.Ports(loop, loop, ModelChain.crypto(ORG1), memory, failures::add),
            SettingValues.DEFAULTS,
            us,
            new AnchorContacts(loop, this));
    private int position;

    @Override
    public List<AnchorPeer> unseenAnchors() {
        return anchors;
    }

    @Override
    public void handshake(RemotePeer at, Consumer<Verdict<ConnectionInfo>> done) {
        dialled.add(at.endpoint());
        network.peers.stream()
                .filter(peer -> peer.alive && peer.address.endpoint().equals(at.endpoint()))
                .findFirst()
                .map(peer -> new Received(GossipMessage.getDefaultInstance(), peer.identity).sender())
                .ifPresentOrElse(
                        found -> loop.schedule(Duration.ofMillis(50), () -> done.accept(Verdict.accepted(found))),
                        () -> loop.schedule(
                                Duration.ofSeconds(5), () -> done.accept(Verdict.rejected("timeout", "silent"))));
    }

    @Override
    public boolean isConnected(PkiId peer) {
        return true;
    }

    private Peer anchor(MspId listedUnder, MspId organisation, String host) {
        Peer anchor = network.add(organisation, host + ":7051");
        anchor.hidden = true;
        anchors.add(new AnchorPeer(listedUnder, host, 7051));
        return anchor;
    }

    private PrivatePayload.Builder write(int required) {
        return chain
                .endorsed(chain.draft("ours", position++, 0, endorser.identity), required, 3)
                .toPayload()
                .toBuilder();
    }

    private List<String> push(PrivatePayload.Builder payload, Peer sender) {
        return take(
                GossipMessage.newBuilder()
                        .setPrivateData(PrivateDataMessage.newBuilder().setPayload(payload))
                        .build(),
                sender);
    }

    private List<String> take(GossipMessage message, Peer sender) {
        Received received = new Received(message, sender.identity);
        loop.execute(() -> forwarder.take(received));
        return received.acknowledgements;
    }

    /** Returns the acknowledgement's error, which must arrive before a Go endorser gives up. */
    private String outcome(PrivatePayload.Builder payload) {
        List<String> errors = push(payload, endorser);
        pass(2900);
        assertThat(errors).hasSize(1);
        return errors.get(0);
    }

    private List<Peer> holders() {
        return network.peers.stream()
                .filter(peer -> !peer.ledger.pushed.isEmpty())
                .toList();
    }

    @AfterEach
    void allMemoryIsReleased() {
        pass(10_000);
        assertThat(memory.limit(0)).isEqualTo(MEMORY / 2);
    }

    @Test
    void neitherTheSenderNorAnOutsiderCountsAsACopy() {
        assertThat(outcome(write(1))).isEmpty();
        assertThat(failures).isEmpty();
        assertThat(outcome(write(2))).contains("1 of 1 eligible peers");
        assertThat(failures).singleElement().asString().contains("collection ours");
        assertThat(holders()).containsExactly(member);
    }

    @Test
    void anOptionalCopyStaysInTheOrganisation() {
        Peer sibling = network.add(ORG1, "sibling");
        IntStream.range(0, 10).forEach(round -> assertThat(outcome(write(0))).isEmpty());
        assertThat(holders()).containsExactly(sibling);
    }

    @Test
    void aMissingOptionalCopyIsNeitherAcknowledgedNorReported() {
        member.kill();
        assertThat(outcome(write(0))).isNotEmpty();
        assertThat(failures).isEmpty();
    }

    @Test
    void aWriteSetThatExpiresSoonGoesToAsManyPeersAsTheEndorserMayChoose() {
        Peer sibling = network.add(ORG1, "sibling");
        PrivatePayload.Builder write = write(0);
        write.getCollectionConfigsBuilder()
                .getConfigBuilder(0)
                .getStaticCollectionConfigBuilder()
                .setBlockToLive(3);
        assertThat(outcome(write)).isEmpty();
        assertThat(holders()).containsExactly(member, sibling);
    }

    @Test
    void aSilentPeerIsReplacedInTime() {
        Peer sibling = network.add(ORG1, "sibling");
        network.loses = (from, to) -> to == sibling;
        assertThat(outcome(write(1))).isEmpty();
        assertThat(holders()).containsExactly(member);
    }

    @Test
    void aForwardedPushIsNotForwardedAgain() {
        assertThat(outcome(write(1))).isEmpty();
        List<String> errors = take(us.pushes.get(0), member);
        pass(100);
        assertThat(errors).singleElement().asString().contains("forwarded already");
        assertThat(us.pushes).hasSize(1);
    }

    @Test
    void aPushWithoutAPolicyGoesNowhere() {
        PrivatePayload.Builder write = write(1);
        write.getCollectionConfigsBuilder()
                .getConfigBuilder(0)
                .getStaticCollectionConfigBuilder()
                .clearMemberOrgsPolicy();
        assertThat(outcome(write)).isNotEmpty();
        assertThat(outcome(write.clearCollectionConfigs())).isNotEmpty();
        assertThat(us.pushes).isEmpty();
    }

    @Test
    void onlyAnchorsThatProveTheirMembershipGetACopy() {
        member.kill();
        anchor(ORG2, ORG2, "dead").kill();
        anchor(ORG2, ORG3, "impostor");
        anchor(ORG3, ORG3, "foreign");
        Peer anchor = anchor(ORG2, ORG2, "anchor");
        assertThat(outcome(write(1))).isEmpty();
        assertThat(outcome(write(1))).isEmpty();
        assertThat(holders()).containsExactly(anchor);
        assertThat(dialled).containsOnlyOnce("anchor:7051").doesNotContain("foreign:7051");
    }

    @Test
    void anAnchorReplacesASilentPeerOnTheFirstPush() {
        Peer anchor = anchor(ORG2, ORG2, "anchor");
        network.loses = (from, to) -> to == member;
        assertThat(outcome(write(1))).isEmpty();
        assertThat(holders()).containsExactly(anchor);
    }

    @Test
    void aDeadAnchorDoesNotFailAPushThatOthersCanTake() {
        anchor(ORG2, ORG2, "dead").kill();
        assertThat(outcome(write(1))).isEmpty();
    }

    @Test
    void aPeerThatIsAlsoAnAnchorCountsOnce() {
        member.kill();
        anchor(ORG2, ORG2, "anchor").hidden = false;
        assertThat(outcome(write(2))).contains("1 of 1 eligible peers");
    }

    @Test
    void aFloodIsRefusedAndLeavesRoomForOtherSenders() {
        network.loses = (from, to) -> to == member;
        IntStream.range(0, 100).forEach(round -> push(write(1), endorser));
        List<String> other = push(write(1), member);
        pass(100);
        assertThat(failures).hasSizeBetween(85, 95).allMatch(reason -> reason.contains("in flight"));
        assertThat(other).containsExactly("");
    }
}
