package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;

/**
 * The choices for a channel's genesis block (configtxgen's profile). Everything that is not named here is as in Fabric's
 * sample: policies by role, SHA-256, capabilities V2_0 for channel and orderer and V2_5 for applications.
 *
 * @param channel the channel's name
 * @param application organisations whose peers take part
 * @param orderers organisations that order
 * @param consensusType as the ordering service calls itself; "etcdraft" is the usual one
 * @param consensusMetadata what that type needs to know; may be empty for the development ordering service
 * @param batch when a block is cut
 * @param createdAt the time the block will bear, to the second; with the rest it determines the block to the byte
 */
public record ChannelProfile(
        ChannelId channel,
        List<Organisation> application,
        List<Organisation> orderers,
        String consensusType,
        ByteString consensusMetadata,
        BatchLimits batch,
        Instant createdAt) {
    /** Of Fabric's sample configuration. */
    private static final BatchLimits SAMPLE_BATCH = new BatchLimits(500, 10 << 20, 2 << 20, Duration.ofSeconds(2));

    public ChannelProfile {
        application = List.copyOf(application);
        orderers = List.copyOf(orderers);
        if (application.isEmpty() || orderers.isEmpty()) {
            throw new IllegalArgumentException(
                    "a channel needs at least one application organisation and one orderer organisation");
        }
        if (batch.timeout().toMillis() <= 0) {
            throw new IllegalArgumentException(
                    "batch timeout " + GoDuration.text(batch.timeout()) + " must be at least one millisecond");
        }
        List<String> names = Stream.concat(application.stream(), orderers.stream())
                .map(Organisation::name)
                .toList();
        if (names.stream().distinct().count() != names.size()) {
            throw new IllegalArgumentException("organisations of a channel need different names, not " + names);
        }
    }

    /** A profile with Fabric's batch parameters and consensus type etcdraft. */
    public static ChannelProfile of(
            ChannelId channel, List<Organisation> application, List<Organisation> orderers, Instant createdAt) {
        return new ChannelProfile(
                channel, application, orderers, "etcdraft", ByteString.EMPTY, SAMPLE_BATCH, createdAt);
    }

    public ChannelProfile withBatch(BatchLimits other) {
        return new ChannelProfile(channel, application, orderers, consensusType, consensusMetadata, other, createdAt);
    }

    public ChannelProfile withConsensusMetadata(ByteString other) {
        return new ChannelProfile(channel, application, orderers, consensusType, other, batch, createdAt);
    }

    /**
     * An organisation of the channel.
     *
     * @param name its name within the configuration
     * @param msp its MSP; its policies are made of its identifier
     * @param anchorPeers of an application organisation, else none
     * @param ordererEndpoints "host:port" of an orderer organisation's orderers, else none
     */
    public record Organisation(
            String name, FabricMSPConfig msp, List<Endpoint> anchorPeers, List<String> ordererEndpoints) {
        public Organisation {
            anchorPeers = List.copyOf(anchorPeers);
            ordererEndpoints = List.copyOf(ordererEndpoints);
        }

        public static Organisation ofPeers(String name, FabricMSPConfig msp, Endpoint... anchorPeers) {
            return new Organisation(name, msp, List.of(anchorPeers), List.of());
        }

        public static Organisation ofOrderers(String name, FabricMSPConfig msp, String... endpoints) {
            return new Organisation(name, msp, List.of(), List.of(endpoints));
        }
    }
}
