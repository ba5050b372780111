package dev.grapevine.gossip;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.push.PushedMessage;
import dev.grapevine.proto.TagLegality;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a message that an application gossips. No receiver would forward it, so it goes directly to all members that its tag allows. */
record ApplicationPush(NodePorts ports, Dissemination dissemination, ChannelDispatch channels) {
    private static final Logger log = LoggerFactory.getLogger(ApplicationPush.class);

    void send(PushedMessage outgoing) {
        GossipMessage message = outgoing.message().message();
        if (!TagLegality.isLegal(message)) {
            report(message, "Fabric's protocol does not allow this content with this tag");
            return;
        }
        // The tag does not say who may see the envelopes within, which have internal endpoints and hidden members.
        if (message.hasMemReq() || message.hasMemRes() || message.hasStateSnapshot() || message.hasDataUpdate()) {
            report(message, "it carries other messages, which the node must check and choose for each receiver");
            return;
        }
        boolean staysInOrganisation =
                message.getTag() == GossipMessage.Tag.ORG_ONLY || message.getTag() == GossipMessage.Tag.CHAN_AND_ORG;
        List<NetworkMember> candidates = TagLegality.isChannelRestricted(message)
                ? channels.membersOf(message.getChannel())
                : ports.membership().alive();
        List<NetworkMember> receivers = candidates.stream()
                .filter(member -> !staysInOrganisation || ports.isOwnOrganisation(member.pkiId()))
                .toList();
        if (receivers.isEmpty()) {
            report(message, "its tag allows no live member, or its channel is not joined");
        } else {
            dissemination.sendToAll(outgoing, receivers);
        }
    }

    private void report(GossipMessage message, String reason) {
        ports.drop("not-for-the-push");
        log.warn(
                "Cannot gossip an application's message: content={} tag={} reason={}",
                message.getContentCase(),
                message.getTag(),
                reason);
    }
}
