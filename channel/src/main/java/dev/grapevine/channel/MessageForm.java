package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.SignedGossipMessage;
import org.hyperledger.fabric.protos.gossip.LeadershipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.jspecify.annotations.Nullable;

/** Which parts a message must have before anybody touches it; Fabric crashes on some that lack them. */
final class MessageForm {
    private MessageForm() {}

    /** Returns the fault of a state-info message; null if there is none. */
    static @Nullable String faultOfStateInfo(SignedGossipMessage message) {
        if (!message.message().hasStateInfo()) {
            return "no state info";
        }
        StateInfo info = message.message().getStateInfo();
        if (info.getPkiId().isEmpty() || info.getChannelMAC().size() != Sha256.LENGTH) {
            return "no PKI-ID or no channel MAC of 32 bytes";
        }
        return info.hasTimestamp() && message.isSigned() ? null : "no timestamp or no signature";
    }

    /** Returns the fault of a leadership message; null if there is none. */
    static @Nullable String faultOfLeadership(SignedGossipMessage message) {
        LeadershipMessage leadership = message.message().getLeadershipMsg();
        boolean complete = !leadership.getPkiId().isEmpty() && leadership.hasTimestamp() && message.isSigned();
        return complete ? null : "no PKI-ID, timestamp or signature";
    }

    /** Returns the fault of a message that should carry a block of a channel; null if there is none. */
    static @Nullable String faultOfBlock(SignedGossipMessage message, ByteString channel) {
        if (!message.message().hasDataMsg()) {
            return "no data message";
        }
        if (!message.message().getChannel().equals(channel)) {
            return "the message belongs to another channel";
        }
        Payload payload = message.message().getDataMsg().getPayload();
        return payload.getData().isEmpty() ? "no block" : null;
    }
}
