package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.SignedGossipMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Test;

/** Recorded messages of real Fabric peers pass our checks of form. */
class RecordedMessagesTest {
    @Test
    void everyRecordedAliveMessageIsComplete() throws Exception {
        assertThat(recorded("AliveMsg"))
                .isNotEmpty()
                .allSatisfy(
                        message -> assertThat(Alive.read(message).isAccepted()).isTrue());
    }

    @Test
    void everyPeerInRecordedRequestsAndResponsesIsComplete() throws Exception {
        Stream<Envelope> requests = recorded("MemReq").stream()
                .map(each -> each.message().getMemReq().getSelfInformation());
        Stream<Envelope> responses = recorded("MemRes").stream()
                .map(each -> each.message().getMemRes())
                .flatMap(each -> Stream.concat(each.getAliveList().stream(), each.getDeadList().stream()));

        for (Envelope alive : Stream.concat(requests, responses).toList()) {
            assertThat(Alive.read(SignedGossipMessage.of(alive)).isAccepted()).isTrue();
        }
    }

    @Test
    void ourAliveMessagesHaveTheFormOfFabrics() {
        TestNetwork network = new TestNetwork(1);
        TestPeer peer = network.peer(
                        TestNetwork.ORG1,
                        "peer",
                        DiscoveryConfig.of(SettingValues.DEFAULTS
                                .with(MembershipKeys.ENDPOINT, "peer:7051")
                                .with(MembershipKeys.EXTERNAL_ENDPOINT, "gate:443")))
                .start();

        SignedGossipMessage first = peer.selfAlive();
        network.run(SettingValues.DEFAULTS
                .with(MembershipKeys.ENDPOINT, "peer:7051")
                .get(MembershipKeys.PUBLISH_CERT_PERIOD));
        SignedGossipMessage later = peer.selfAlive();

        assertThat(first.message().getTag()).isEqualTo(GossipMessage.Tag.EMPTY);
        assertThat(first.message().getNonce()).isZero();
        assertThat(first.message().getChannel()).isEqualTo(ByteString.EMPTY);
        assertThat(first.internalEndpoint()).contains("peer:7051");
        assertThat(first.message().getAliveMsg().getMembership().getEndpoint()).isEqualTo("gate:443");
        assertThat(first.message().getAliveMsg().getIdentity()).isEqualTo(peer.identity.serialized());
        assertThat(first.message().getAliveMsg().getTimestamp().getSeqNum()).isEqualTo(1);
        assertThat(later.message().getAliveMsg().getTimestamp().getSeqNum()).isEqualTo(2);
    }

    @Test
    void aliveMessagesBearOurCertificateUntilAWhileAfterWeAreNotAloneAnyMore() {
        TestNetwork network = new TestNetwork(1);
        DiscoveryConfig config = DiscoveryConfig.of(SettingValues.DEFAULTS.with(MembershipKeys.ENDPOINT, "peer:7051"));
        TestPeer peer = network.peer(TestNetwork.ORG1, "peer", config).start();
        network.run(config.get(MembershipKeys.PUBLISH_CERT_PERIOD).multipliedBy(3));
        assertThat(ownIdentity(peer)).isEqualTo(peer.identity.serialized());

        network.peer(
                        TestNetwork.ORG1,
                        "other",
                        DiscoveryConfig.of(SettingValues.DEFAULTS
                                .with(MembershipKeys.ENDPOINT, "other:7051")
                                .with(MembershipKeys.BOOTSTRAP, List.of("peer:7051"))))
                .start();
        network.run(config.get(MembershipKeys.PUBLISH_CERT_PERIOD).dividedBy(2));
        assertThat(ownIdentity(peer)).isEqualTo(peer.identity.serialized());

        network.run(config.get(MembershipKeys.PUBLISH_CERT_PERIOD));
        assertThat(ownIdentity(peer)).isEqualTo(ByteString.EMPTY);
    }

    private static ByteString ownIdentity(TestPeer peer) {
        return peer.selfAlive().message().getAliveMsg().getIdentity();
    }

    private static List<SignedGossipMessage> recorded(String kind) throws Exception {
        List<Path> files;
        try (Stream<Path> all = Files.list(RecordedNetwork.path("messages"))) {
            files = all.filter(file -> file.getFileName().toString().contains("-" + kind + "-"))
                    .sorted()
                    .toList();
        }
        List<SignedGossipMessage> messages = new ArrayList<>();
        for (Path file : files) {
            messages.add(SignedGossipMessage.parse(RecordedNetwork.bytes(file)));
        }
        return messages;
    }
}
