package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.store.MessageStore;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import org.hyperledger.fabric.protos.gossip.StateInfo;

/**
 * State info of channels we have not joined: what a peer of our own organisation sends is passed on once within it, so that
 * those who have joined hear of each other through us. Told apart by channel MAC, one for each peer and channel; Fabric's
 * store confuses the channels of one peer.
 */
final class UnjoinedStateInfo {
    private final GossipNode node;
    private final NodePorts ports;
    private final MessageStore<ByteString> seen;

    UnjoinedStateInfo(GossipNode node, GossipConfig config) {
        this.node = node;
        this.ports = node.ports();
        this.seen = new MessageStore<>(
                UnjoinedStateInfo::peerAndChannel,
                StateInfoCache::subject,
                StateInfoCache.MAX_BYTES,
                ports.scheduler(),
                config.unjoinedStateInfoLife());
    }

    private static ByteString peerAndChannel(SignedGossipMessage message) {
        StateInfo info = message.message().getStateInfo();
        return info.getPkiId().concat(info.getChannelMAC());
    }

    void take(ReceivedMessage received) {
        SignedGossipMessage message = received.message();
        String fault = MessageForm.faultOfStateInfo(message);
        if (fault != null) {
            ports.reject(received.sender(), "malformed-state-info", fault);
            return;
        }
        PkiId subject = StateInfoCache.subject(message);
        if (!received.sender().mspId().equals(ports.self().mspId())
                || subject.equals(ports.self().pkiId())) {
            ports.drop("state-info-of-unjoined-channel");
        } else if (seen.isFresh(message)) {
            node.verify(received, subject, "state-info-of-unknown-identity", valid -> admit(received, valid));
        }
    }

    private void admit(ReceivedMessage received, boolean valid) {
        if (!valid) {
            ports.reject(
                    received.sender(),
                    "bad-state-info-signature",
                    "the state info is for a channel that this peer has not joined");
        } else if (seen.add(received.message()) == MessageStore.Outcome.ADDED) {
            node.push(received.message(), received.sender().pkiId());
        }
    }

    void stop() {
        seen.stop();
    }
}
