package dev.grapevine.channel;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataResponse;

/**
 * Answers about private data as a peer that keeps none.
 *
 * @param pushes must acknowledge with an error unless a copy exists, because the endorser counts any other acknowledgement as one
 */
record PrivateDataRefusal(NodePorts ports, Consumer<ReceivedMessage> pushes) {
    void answer(ReceivedMessage received) {
        GossipMessage message = received.message().message();
        if (message.hasPrivateReq()) {
            received.respond(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                    .setNonce(message.getNonce())
                    .setChannel(message.getChannel())
                    .setTag(GossipMessage.Tag.CHAN_ONLY)
                    .setPrivateRes(nothingFor(message.getPrivateReq()))
                    .build()));
        } else if (message.getPrivateData().getPayload().getPrivateRwset().isEmpty()) {
            ports.drop("unsolicited-private-data");
        } else {
            pushes.accept(received);
        }
    }

    /**
     * An element without a payload makes a committing Go peer ask the next peer at once. Its reconciler, which names no transaction,
     * would count that element as fetched, so it gets none.
     */
    private static RemotePvtDataResponse nothingFor(RemotePvtDataRequest request) {
        return RemotePvtDataResponse.newBuilder()
                .addAllElements(request.getDigestsList().stream()
                        .filter(digest -> !digest.getTxIdBytes().isEmpty())
                        .map(digest ->
                                PvtDataElement.newBuilder().setDigest(digest).build())
                        .toList())
                .build();
    }
}
