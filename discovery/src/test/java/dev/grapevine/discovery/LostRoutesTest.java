package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.comm.memory.NetworkModel;
import dev.grapevine.comm.memory.Place;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The production links between three peers, whose findings are checked every second as in a node. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4})
class LostRoutesTest {
    /** A message of this size takes eight seconds. */
    private static final int BLOCK_BYTES = 1_500_000;

    private final VirtualTime time;
    private final MemoryNetwork network = new MemoryNetwork(new NetworkModel() {
        @Override
        public Duration latency(Place from, Place to, int bytes) {
            return Duration.ofMillis(bytes < BLOCK_BYTES ? 2 : 8_000);
        }
    });
    private final List<LinkedNode> nodes = new ArrayList<>();
    private final Set<String> findings = new HashSet<>();

    LostRoutesTest(long seed) {
        time = new VirtualTime(seed);
        Stream.of("n0", "n1", "n2").forEach(name -> nodes.add(new LinkedNode(time, network, name)));
        nodes.forEach(node -> node.loop.every(
                Duration.ofSeconds(1), () -> node.discovery.check().forEach(found -> findings.add(found.reason()))));
        within(30);
    }

    private Set<String> within(int seconds) {
        findings.clear();
        time.runFor(Duration.ofSeconds(seconds));
        return findings;
    }

    private static SignedGossipMessage push() {
        GossipMessage.Builder message = GossipMessage.newBuilder().setNonce(1);
        message.getPrivateDataBuilder().getPayloadBuilder().setTxId("write");
        return SignedGossipMessage.unsigned(message.build());
    }

    @Test
    void aSilentlyDroppedLinkIsReplaced() {
        LinkedNode sender = nodes.get(0);
        LinkedNode receiver = nodes.get(1);
        sender.transport.dropStreams("n1:7051");
        assertThat(within(8)).isEmpty();

        Set<PkiId> heard = new HashSet<>();
        receiver.comm.onMessage(message -> heard.add(message.sender().pkiId()));

        sender.loop.execute(() -> sender.comm.send(push(), new RemotePeer("n1:7051", receiver.identity.pkiId())));
        time.runFor(Duration.ofMillis(100));

        assertThat(heard).contains(sender.identity.pkiId());
    }

    @Test
    void aLinkThatIsNotReadForAWhileLosesNoMessage() {
        LinkedNode sender = nodes.get(0);
        LinkedNode receiver = nodes.get(1);
        List<Runnable> held = new ArrayList<>();
        receiver.comm.onMessage(message -> {
            if (message.message().message().hasPrivateData()) {
                held.add(message.hold());
            } else {
                receiver.discovery.handle(message);
            }
        });
        sender.loop.execute(() -> IntStream.range(0, 25)
                .forEach(each -> sender.comm.send(push(), new RemotePeer("n1:7051", receiver.identity.pkiId()))));
        within(20);
        assertThat(held).hasSize(20);

        receiver.loop.execute(() -> List.copyOf(held).forEach(Runnable::run));
        within(1);
        assertThat(held).hasSize(25);
    }

    @Test
    void aMissingAcknowledgementOnASilentLinkIsReported() {
        LinkedNode sender = nodes.get(0);
        List<PkiId> silent = new ArrayList<>();
        sender.comm.onSilent(silent::add);
        RemotePeer receiver = new RemotePeer("n1:7051", nodes.get(1).identity.pkiId());
        sender.transport.dropStreams(receiver.endpoint());
        sender.loop.execute(
                () -> sender.comm.sendWithAck(push(), List.of(receiver), 1, Duration.ofSeconds(1), results -> {}));
        within(2);

        assertThat(silent).containsExactly(receiver.pkiId());
    }

    @Test
    void aPortThatWasNeverOpenIsReportedOnceACallNeedsItAndUntilItIsOpen() {
        LinkedNode hidden = new LinkedNode(
                time,
                network,
                "n3",
                "inner:7051",
                DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, "router:7051")
                        .with(MembershipKeys.BOOTSTRAP, List.of("n0:7051", "n1:7051", "n2:7051"))));
        assertThat(within(30)).isEmpty();

        nodes.get(0).loop.execute(() -> nodes.get(0).discovery.needRoute("router:7051"));
        assertThat(within(10)).containsExactly("cannot reach live peers directly: router:7051");
        within(100);
        assertThat(within(2)).hasSize(1);

        hidden.transport.listenAlsoAt("router:7051");
        within(17);
        assertThat(within(30)).isEmpty();
    }

    private LinkedNode goPeer() {
        LinkedNode plain = new LinkedNode(
                time,
                network,
                "n3",
                "n3:7051",
                DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, "n3:7051")
                        .with(MembershipKeys.BOOTSTRAP, List.of("n0:7051", "n1:7051", "n2:7051"))
                        .with(ExtensionKeys.EXTENSIONS, false)));
        // The heartbeats of the last full second have arrived by then.
        time.runFor(Duration.ofMillis(30_300));
        return plain;
    }

    private void pushWithAck(LinkedNode receiver) {
        LinkedNode sender = nodes.get(0);
        List<RemotePeer> receivers = List.of(new RemotePeer("n3:7051", receiver.identity.pkiId()));
        sender.loop.execute(() -> sender.comm.sendWithAck(push(), receivers, 1, Duration.ofSeconds(1), results -> {}));
    }

    @Test
    void aSilentLinkToAGoPeerIsReplacedAfterAMissingAcknowledgement() {
        LinkedNode receiver = goPeer();
        nodes.get(0).transport.dropStreams("n3:7051");
        pushWithAck(receiver);
        assertThat(within(6)).isEmpty();

        List<PkiId> pushers = new ArrayList<>();
        receiver.comm.onMessage(message -> {
            if (message.message().message().hasPrivateData()) {
                pushers.add(message.sender().pkiId());
            }
        });
        pushWithAck(receiver);
        time.runFor(Duration.ofMillis(100));

        assertThat(pushers).containsExactly(nodes.get(0).identity.pkiId());
    }

    @Test
    void aGoPeerThatOnlyFailsToAcknowledgeKeepsItsLink() {
        LinkedNode receiver = goPeer();
        ConnectionInfo link =
                nodes.get(0).comm.connection(receiver.identity.pkiId()).orElseThrow();

        for (int push = 0; push < 20; push++) {
            pushWithAck(receiver);
            assertThat(within(7)).isEmpty();
        }

        assertThat(nodes.get(0).comm.connection(receiver.identity.pkiId())).containsSame(link);
    }

    private void pushBlock(LinkedNode receiver) {
        LinkedNode sender = nodes.get(0);
        GossipMessage.Builder block = GossipMessage.newBuilder();
        block.getDataMsgBuilder().getPayloadBuilder().setData(ByteString.copyFrom(new byte[BLOCK_BYTES]));
        sender.loop.execute(() -> sender.comm.send(
                SignedGossipMessage.unsigned(block.build()), new RemotePeer("n3:7051", receiver.identity.pkiId())));
    }

    @Test
    void aGoPeerKeepsItsLinkWhileALargeBlockIsOnItsWay() {
        LinkedNode receiver = goPeer();
        ConnectionInfo link =
                nodes.get(0).comm.connection(receiver.identity.pkiId()).orElseThrow();

        // Each round begins at another moment between the Go peer's own messages.
        for (int round = 0; round < 10; round++) {
            pushBlock(receiver);
            pushWithAck(receiver);
            within(11);
        }

        assertThat(nodes.get(0).comm.connection(receiver.identity.pkiId())).containsSame(link);
    }

    @Test
    void aSilentLinkToAGoPeerIsReplacedOnceALargeBlockHasHadItsTime() {
        LinkedNode receiver = goPeer();
        ConnectionInfo link =
                nodes.get(0).comm.connection(receiver.identity.pkiId()).orElseThrow();
        nodes.get(0).transport.dropStreams("n3:7051");

        pushBlock(receiver);
        pushWithAck(receiver);
        within(14);

        assertThat(nodes.get(0).comm.connection(receiver.identity.pkiId()))
                .get()
                .isNotSameAs(link);
    }

    @Test
    void aGoPeerThatDiesBeforeItAcknowledgesIsNoLostRoute() {
        LinkedNode receiver = goPeer();
        receiver.transport.kill(DeadAddress.SILENT);
        pushWithAck(receiver);

        assertThat(within(60)).noneMatch(finding -> finding.contains("directly"));
    }

    /** Starts a peer without extensions whose port drops every packet, and closes its link to the first node. */
    private LinkedNode unlinkedGoPeer() {
        MemoryTransport router = network.newTransport("router:7051", time.newNode());
        router.start(stream -> {});
        router.kill(DeadAddress.SILENT);
        LinkedNode hidden = new LinkedNode(
                time,
                network,
                "n3",
                "inner:7051",
                DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, "router:7051")
                        .with(MembershipKeys.BOOTSTRAP, List.of("n0:7051", "n1:7051", "n2:7051"))
                        .with(ExtensionKeys.EXTENSIONS, false)));
        within(70);
        nodes.get(0).loop.execute(() -> nodes.get(0).comm.close(hidden.identity.pkiId(), "test"));
        return hidden;
    }

    private void dialIn(LinkedNode hidden) {
        within(1);
        hidden.loop.execute(() -> hidden.comm.send(
                push(), new RemotePeer("n0:7051", nodes.get(0).identity.pkiId())));
        within(1);
    }

    @Test
    void aDialThatTimesOutLeavesTheLinkThatAGoPeerHasMadeMeanwhile() {
        LinkedNode hidden = unlinkedGoPeer();
        LinkedNode node = nodes.get(0);
        node.loop.execute(() -> node.comm.send(push(), new RemotePeer("router:7051", hidden.identity.pkiId())));
        dialIn(hidden);
        ConnectionInfo link = node.comm.connection(hidden.identity.pkiId()).orElseThrow();

        within(10);

        assertThat(node.comm.connection(hidden.identity.pkiId())).containsSame(link);
    }

    @Test
    void aGoPeersClosedPortIsReportedIfACallNeededItBeforeThePeerDialledIn() {
        LinkedNode hidden = unlinkedGoPeer();
        LinkedNode node = nodes.get(0);
        node.loop.execute(() -> {
            node.discovery.needRoute("router:7051");
            node.discovery.check();
        });
        dialIn(hidden);

        assertThat(within(10)).containsExactly("cannot reach live peers directly: router:7051");
    }
}
