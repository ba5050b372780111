package dev.grapevine.state;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.SignedGossipMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;

/**
 * A state request we wait for the answer of. While it is not overdue nobody else is asked for its range; afterwards the range is
 * anybody's, but the answer is still welcome.
 */
final class Fetch {
    private final long nonce;
    private final Source source;
    private final BlockRange range;
    private final long bytes;
    private final long sentAt;
    private long patience;
    private long progressAt;
    private long awaitedSince;
    private int overtaken;
    private boolean overdue;
    private boolean responded;

    /**
     * @param bytes about as many as the answer will have
     * @param sentAt monotonic time, in nanoseconds
     * @param patience nanoseconds from then on until somebody else is asked
     */
    Fetch(long nonce, Source source, BlockRange range, long bytes, long sentAt, long patience) {
        this.nonce = nonce;
        this.source = source;
        this.range = range;
        this.bytes = bytes;
        this.sentAt = sentAt;
        this.patience = patience;
        this.progressAt = sentAt;
        this.awaitedSince = sentAt;
    }

    long nonce() {
        return nonce;
    }

    Source source() {
        return source;
    }

    BlockRange range() {
        return range;
    }

    long bytes() {
        return bytes;
    }

    long sentAt() {
        return sentAt;
    }

    void waitAtLeast(long nanos) {
        patience = Math.max(patience, nanos);
    }

    long lateAt() {
        return progressAt + patience;
    }

    /** The time of the request, or of the last sign that its response is coming. Timeouts count from here. */
    long progressAt() {
        return progressAt;
    }

    /** The link is carrying this response, or a message that was queued before it. */
    void progress(long now) {
        if (overtaken < 2) {
            progressAt = now;
        }
    }

    /** The time of the request, or of the source's latest response to another one. */
    long awaitedSince() {
        return awaitedSince;
    }

    void otherResponded(long now) {
        awaitedSince = now;
        progress(now);
    }

    /** The source has responded to a later request. It serves two at a time, so only the second such response suggests a loss. */
    void overtake() {
        overtaken++;
    }

    /** Only the first response counts, so that one request cannot make this peer verify without end. */
    boolean acceptsResponse() {
        return !responded;
    }

    void responded() {
        responded = true;
    }

    boolean isOverdue() {
        return overdue;
    }

    /** Its source has lost the range. */
    void lose(long now) {
        source.late(this, now);
        overdue = true;
    }

    SignedGossipMessage message(ChannelId channel) {
        return request(channel, nonce, range);
    }

    static SignedGossipMessage request(ChannelId channel, long nonce, BlockRange range) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setNonce(nonce)
                .setChannel(channel.bytes())
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateRequest(RemoteStateRequest.newBuilder()
                        .setStartSeqNum(range.first())
                        .setEndSeqNum(range.last()))
                .build());
    }
}
