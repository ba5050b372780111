package dev.grapevine.discovery;

import static dev.grapevine.base.Inputs.forAll;
import static dev.grapevine.discovery.AliveMessages.alive;
import static dev.grapevine.discovery.AliveMessages.request;
import static dev.grapevine.discovery.AliveMessages.response;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;
import org.hyperledger.fabric.protos.gossip.PeerTime;
import org.junit.jupiter.api.Test;

/** Nothing that parses as a gossip message may throw, nor let in a peer that has not signed. */
class MalformedMembershipTest {
    private final TestNetwork network = new TestNetwork(1);
    private final TestPeer peer = network.peer(TestNetwork.ORG1, "peer").start();
    private final TestPeer sender = network.peer(TestNetwork.ORG1, "sender").start();
    private final TestPeer other = network.peer(TestNetwork.ORG1, "other");

    private void receive(SignedGossipMessage message) {
        network.run(Duration.ofMillis(1));
        peer.receive(message, sender);
        network.run(Duration.ofMillis(1));
    }

    @Test
    void bytesChangedInTransitNeverThrowAndNeverChangeWhatWasSaid() {
        forAll(500, inputs -> {
            int kind = inputs.integer(0, 2);
            List<Integer> places = inputs.list(1, 4, () -> inputs.integer(0, 100_000));
            byte value = inputs.byteValue();
            SignedGossipMessage good = switch (kind) {
                case 0 -> alive(other, 100, 1).withSecret("other:7051", other.identity);
                case 1 -> request(5, alive(sender, 100, 1));
                default -> response(alive(other, 100, 1), alive(sender, 100, 1));
            };
            byte[] wire = good.wire().toByteArray();
            places.forEach(place -> wire[place % wire.length] = value);

            try {
                receive(SignedGossipMessage.parse(ByteString.copyFrom(wire)));
            } catch (MalformedMessageException e) {
                assertThat(e).hasMessageContaining("not a gossip");
            }

            assertThat(peer.discovery.membership().alive())
                    .allMatch(member -> member.pkiId().equals(other.pkiId())
                            || member.pkiId().equals(sender.pkiId()));
        });
    }

    @Test
    void messagesWithAnyPartsMissingOrOddNeverThrow() {
        forAll(300, inputs -> {
            boolean membership = inputs.bool();
            boolean timestamp = inputs.bool();
            byte[] pkiId = inputs.bytes(40);
            String endpoint = inputs.text();
            long incarnation = inputs.longValue();
            byte[] identity = inputs.bytes(20);
            int tag = inputs.integer(0, 6);
            AliveMessage.Builder odd = AliveMessage.newBuilder().setIdentity(ByteString.copyFrom(identity));
            if (membership) {
                odd.setMembership(
                        Member.newBuilder().setPkiId(ByteString.copyFrom(pkiId)).setEndpoint(endpoint));
            }
            if (timestamp) {
                odd.setTimestamp(PeerTime.newBuilder().setIncNum(incarnation));
            }
            SignedGossipMessage message = SignedGossipMessage.signed(
                    GossipMessage.newBuilder().setTagValue(tag).setAliveMsg(odd).build(), other.identity);

            receive(message);
            receive(request(1, message));
            receive(response(MembershipResponse.newBuilder()
                    .addAlive(message.envelope())
                    .addAlive(Envelope.getDefaultInstance())
                    .addDead(message.envelope())));

            assertThat(peer.discovery.membership().alive()).isEmpty();
            assertThat(peer.discovery.membership().dead()).isEmpty();
        });
    }

    @Test
    void whateverTheOrderOfArrivalTheNewestMessageDecides() {
        forAll(200, inputs -> {
            List<Integer> numbers = inputs.list(1, 12, () -> inputs.integer(1, 5));
            long base = peer.loop.wallNanos();
            Timestamp newest = new Timestamp(0, 0);
            for (int i = 0; i + 1 < numbers.size(); i += 2) {
                Timestamp time = new Timestamp(base + numbers.get(i), numbers.get(i + 1));
                newest = time.isNewerThan(newest) ? time : newest;
                AliveMessage.Builder content = AliveMessages.content(
                                other.identity, time, "h" + numbers.get(i) + ":" + numbers.get(i + 1))
                        .setIdentity(other.identity.serialized());
                receive(AliveMessages.signed(content, other.identity));
            }

            if (numbers.size() > 1) {
                String expected = "h" + (newest.incarnation() - base) + ":" + newest.sequence();
                assertThat(peer.discovery.membership().lookup(other.pkiId()))
                        .hasValueSatisfying(
                                member -> assertThat(member.endpoint()).isEqualTo(expected));
            }
        });
    }
}
