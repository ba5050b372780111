package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Sha256;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.gossip.Verifications;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lets through what a peer may send to a channel's state and private data handlers: its handshake must satisfy the channel's
 * Readers policy. Fabric asks that for every message; the answer can only change with the link or the configuration, so it
 * is kept until then.
 */
final class ChannelGate {
    /** The number of peers for which answers are remembered. */
    private static final int MAX_PEERS = 10_000;

    private final NodePorts ports;
    private final ChannelId channel;
    private final Verifications verifications;
    private final Map<PkiId, Answer> answers = BoundedMap.ofLastUsed(MAX_PEERS);
    private long configurations;

    /** An answer outlives its link, so it keeps only a digest of the handshake. */
    private record Answer(ByteString handshake, boolean admitted) {}

    ChannelGate(GossipNode node, ChannelId channel) {
        this.ports = node.ports();
        this.channel = channel;
        this.verifications = node.verifications();
    }

    /** Hands a message on if its sender is admitted, now or after a verification. */
    void pass(ReceivedMessage received, Consumer<ReceivedMessage> handler) {
        ConnectionInfo link = received.sender();
        Answer known = answers.get(link.pkiId());
        if (known != null && known.handshake().equals(digest(link))) {
            conclude(received, known.admitted(), handler);
        } else {
            ask(received, handler);
        }
    }

    private static ByteString digest(ConnectionInfo link) {
        return Sha256.of(Sha256.of(link.authSignature()), link.authPayload());
    }

    private void ask(ReceivedMessage received, Consumer<ReceivedMessage> handler) {
        ConnectionInfo link = received.sender();
        long askedUnder = configurations;
        verifications.submit(
                received,
                () -> ports.crypto()
                        .verifyByChannel(channel, link.identity(), link.authSignature(), link.authPayload()),
                admitted -> {
                    if (askedUnder == configurations) {
                        answers.put(link.pkiId(), new Answer(digest(link), admitted));
                    }
                    conclude(received, admitted, handler);
                });
    }

    private void conclude(ReceivedMessage received, boolean admitted, Consumer<ReceivedMessage> handler) {
        if (admitted) {
            handler.accept(received);
        } else {
            ports.reject(received.sender(), "not-a-reader", "it may not read " + channel);
        }
    }

    /** Forgets all answers: policies or identities may have changed. */
    void configurationApplied() {
        configurations++;
        answers.clear();
    }
}
