package dev.grapevine.peer;

import dev.grapevine.base.GoDuration;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * Selects the receivers of {@link GossipPeer#send}, and says how many of them must acknowledge the message.
 *
 * @param channel the channel whose peers are considered
 * @param minimumAcknowledgements the number of acknowledgements to wait for, which may be 0
 * @param maximumPeers the maximum number of receivers
 * @param timeout how long to wait for the acknowledgements
 * @param eligible selects the peers that may receive the message
 */
@PublicApi
public record SendCriteria(
        ChannelId channel,
        int minimumAcknowledgements,
        int maximumPeers,
        Duration timeout,
        Predicate<ChannelPeer> eligible) {
    /**
     * Checks the criteria.
     *
     * @throws IllegalArgumentException if the minimum is negative or above the maximum, or the timeout is not positive
     */
    public SendCriteria {
        if (minimumAcknowledgements < 0 || maximumPeers < minimumAcknowledgements) {
            throw new IllegalArgumentException("cannot wait for " + minimumAcknowledgements
                    + " acknowledgements of at most " + maximumPeers + " peers");
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException(
                    "the acknowledgement timeout must be positive, but is " + GoDuration.text(timeout));
        }
    }

    /** Chooses the receivers among the channel's peers. This calls the application, so it must not run on the loop. */
    List<RemotePeer> choose(Optional<List<ChannelPeer>> peers) {
        return peers.orElseThrow(() -> new IllegalArgumentException("channel " + channel + " is not joined")).stream()
                .filter(eligible)
                .limit(maximumPeers)
                .map(peer -> peer.member().remotePeer())
                .toList();
    }

    /** Sends, on the loop. */
    void send(
            PeerNode node,
            GossipMessage message,
            List<RemotePeer> chosen,
            CompletableFuture<Map<RemotePeer, String>> acknowledged) {
        if (chosen.size() < minimumAcknowledgements) {
            acknowledged.completeExceptionally(new IllegalStateException(
                    minimumAcknowledgements + " peers are needed, but only " + chosen.size() + " are available"));
            return;
        }
        SignedGossipMessage unsigned = SignedGossipMessage.unsigned(message);
        if (minimumAcknowledgements == 0) {
            node.comm().send(unsigned, chosen);
            acknowledged.complete(Map.of());
        } else {
            node.comm().sendWithAck(unsigned, chosen, minimumAcknowledgements, timeout, acknowledged::complete);
        }
    }
}
