package dev.grapevine.gossipservice.replication;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.JoinMessage;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of a channel's configuration that a peer needs, apart from trust.
 *
 * @param sequence of the configuration
 * @param block number of the configuration block that carried it
 * @param organisations the application organisations and their anchor peers
 * @param orderers where blocks come from
 * @param lyingOrderers how many of them may do anything at once without harm: less than a third under BFT, none otherwise
 * @param maintenance whether the ordering service is in maintenance mode, in which it serves no peers
 * @param tlsRoots PEM certificates of the TLS authorities of the application organisations
 * @param absoluteMaxBytes the most bytes of transactions in a block; 0 if that is not known
 * @param batchTimeout the longest time for which the orderers collect transactions for a block
 */
public record ChannelSettings(
        ChannelId channel,
        long sequence,
        long block,
        Map<MspId, List<AnchorPeer>> organisations,
        List<OrdererEndpoint> orderers,
        int lyingOrderers,
        boolean maintenance,
        List<ByteString> tlsRoots,
        long absoluteMaxBytes,
        Duration batchTimeout) {
    /** The settings of a channel whose blocks have no known limit, with Fabric's default batch timeout. */
    public ChannelSettings(
            ChannelId channel,
            long sequence,
            long block,
            Map<MspId, List<AnchorPeer>> organisations,
            List<OrdererEndpoint> orderers,
            int lyingOrderers,
            boolean maintenance,
            List<ByteString> tlsRoots) {
        this(
                channel,
                sequence,
                block,
                organisations,
                orderers,
                lyingOrderers,
                maintenance,
                tlsRoots,
                0,
                Duration.ofSeconds(2));
    }

    public ChannelSettings {
        organisations = Collections.unmodifiableMap(new TreeMap<>(organisations));
        orderers = List.copyOf(orderers);
        tlsRoots = List.copyOf(tlsRoots);
    }

    JoinMessage joinMessage() {
        return new JoinMessage(sequence, organisations.keySet());
    }

    public List<AnchorPeer> anchors() {
        List<AnchorPeer> all = new ArrayList<>();
        organisations.values().forEach(all::addAll);
        return all;
    }
}
