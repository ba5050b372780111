package dev.grapevine.channel;

import dev.grapevine.channel.store.MessageStore;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.function.Consumer;

/** Leadership messages of our own organisation: each is delivered once and never passed on. */
final class LeadershipInbox {
    private static final long MAX_BYTES = 1 << 20;

    private final NodePorts ports;
    private final GossipNode node;
    private final MessageStore<PkiId> seen;
    private Consumer<SignedGossipMessage> delivery = message -> {};

    LeadershipInbox(GossipNode node, GossipConfig config) {
        this.ports = node.ports();
        this.node = node;
        this.seen = new MessageStore<>(
                LeadershipInbox::creator,
                LeadershipInbox::creator,
                MAX_BYTES,
                ports.scheduler(),
                config.leadershipLife());
    }

    private static PkiId creator(SignedGossipMessage message) {
        return message.reading(
                PkiId.class, read -> new PkiId(read.message().getLeadershipMsg().getPkiId()));
    }

    void deliverTo(Consumer<SignedGossipMessage> receiver) {
        this.delivery = receiver;
    }

    void take(ReceivedMessage received) {
        SignedGossipMessage message = received.message();
        String fault = MessageForm.faultOfLeadership(message);
        if (fault != null) {
            ports.reject(received.sender(), "malformed-leadership-message", fault);
            return;
        }
        PkiId creator = creator(message);
        boolean ownOrganisation =
                received.sender().mspId().equals(ports.self().mspId()) && ports.isOwnOrganisation(creator);
        if (!ownOrganisation) {
            ports.reject(
                    received.sender(),
                    "foreign-leadership-message",
                    "the sender or creator is not in this peer's organisation");
        } else if (!creator.equals(ports.self().pkiId()) && seen.isFresh(message)) {
            node.verify(received, creator, "leadership-message-of-unknown-identity", valid -> admit(received, valid));
        }
    }

    private void admit(ReceivedMessage received, boolean valid) {
        if (!valid) {
            ports.reject(
                    received.sender(), "bad-leadership-signature", "the leadership message has an invalid signature");
        } else if (seen.add(received.message()) == MessageStore.Outcome.ADDED) {
            delivery.accept(received.message());
        }
    }

    void stop() {
        seen.stop();
    }
}
