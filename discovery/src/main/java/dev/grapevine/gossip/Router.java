package dev.grapevine.gossip;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.TagLegality;
import dev.grapevine.proto.extension.Extension;
import java.util.Map;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * Where each message goes: to discovery, to the identity pull, or to the channels. What carries an illegal tag is refused; what is for
 * no one is counted and dropped. Only peers that have shown the capability mark may send extensions, and only while we show it ourselves.
 */
record Router(
        NodePorts ports,
        Consumer<ReceivedMessage> identityPull,
        Consumer<ReceivedMessage> discovery,
        Map<Extensions.Subject, Consumer<ReceivedMessage>> programs) {
    void receive(ReceivedMessage received, ChannelDispatch channels) {
        GossipMessage message = received.message().message();
        if (received.message().extension().isPresent()) {
            receive(received, received.message().extension().get(), channels);
        } else if (isPrivate(message)) {
            channels.receive(received);
        } else if (!TagLegality.isLegal(message)) {
            ports.reject(
                    received.sender(),
                    "illegal-tag",
                    "a " + message.getContentCase() + " with tag " + message.getTag());
        } else {
            dispatch(received, channels);
        }
    }

    private static boolean isPrivate(GossipMessage message) {
        return switch (message.getContentCase()) {
            case PRIVATEREQ, PRIVATERES, PRIVATE_DATA -> true;
            default -> false;
        };
    }

    private void dispatch(ReceivedMessage received, ChannelDispatch channels) {
        GossipMessage message = received.message().message();
        switch (message.getContentCase()) {
            case ALIVE_MSG, MEM_REQ, MEM_RES -> discovery.accept(received);
            case PEER_IDENTITY -> ports.drop("unexpected-type");
            default -> {
                // Of what is left, only the pull of identities is about no channel.
                if (TagLegality.isChannelRestricted(message)) {
                    channels.receive(received);
                } else {
                    identityPull.accept(received);
                }
            }
        }
    }

    private void receive(ReceivedMessage received, Extension extension, ChannelDispatch channels) {
        SignedGossipMessage message = received.message();
        Extensions.Subject subject = Extensions.subject(extension);
        if (!ports.membership().self().isExtended() || received.sender().revision() == 0) {
            ports.reject(
                    received.sender(),
                    "extension-without-mark",
                    "extensions are accepted only between peers that announce them");
        } else if (subject == Extensions.Subject.UNKNOWN) {
            ports.drop("unknown-extension");
        } else if (!Extensions.hasLegalTag(message, extension)) {
            ports.reject(
                    received.sender(),
                    "illegal-tag",
                    extension.getContentCase() + " with tag "
                            + message.message().getTag());
        } else if (!Extensions.isBulk(extension) && message.size() > Extensions.MAX_CONTROL_BYTES) {
            ports.reject(
                    received.sender(),
                    "oversized-extension",
                    extension.getContentCase() + " has " + message.size() + " bytes, which exceeds the limit of "
                            + Extensions.MAX_CONTROL_BYTES);
        } else if (subject == Extensions.Subject.LIVENESS) {
            discovery.accept(received);
        } else if (subject == Extensions.Subject.DATA || subject == Extensions.Subject.PROGRAMS) {
            programs.getOrDefault(subject, unwanted -> ports.drop("no-program")).accept(received);
        } else {
            channels.receive(received);
        }
    }
}
