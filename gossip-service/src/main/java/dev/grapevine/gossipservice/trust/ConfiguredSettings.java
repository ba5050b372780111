package dev.grapevine.gossipservice.trust;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.proto.MspId;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings that a peer takes from a channel configuration. */
final class ConfiguredSettings {
    private ConfiguredSettings() {}

    static ChannelSettings of(ChannelConfig config, long block) {
        Map<MspId, List<AnchorPeer>> organisations = new TreeMap<>();
        List<ByteString> roots = new ArrayList<>();
        for (ApplicationSection.Organisation organisation :
                config.application().organisations().values()) {
            MspId mspId = organisation.msp().id();
            organisations.put(
                    mspId,
                    organisation.anchorPeers().stream()
                            .map(anchor -> new AnchorPeer(mspId, anchor.host(), anchor.port()))
                            .toList());
            roots.addAll(organisation.msp().tlsAuthorityPems());
        }
        return new ChannelSettings(
                config.channel(),
                config.sequence(),
                block,
                organisations,
                OrdererEndpoint.of(config),
                liars(config),
                config.orderer().filter(OrdererSection::maintenance).isPresent(),
                roots,
                config.orderer()
                        .map(orderer -> orderer.batch().absoluteMaxBytes())
                        .orElse(0L),
                config.orderer().map(orderer -> orderer.batch().timeout()).orElse(Duration.ZERO));
    }

    /** A BFT ordering service of n consenters stands (n - 1) / 3 of them that do anything at all. */
    private static int liars(ChannelConfig config) {
        return config.orderer()
                .filter(orderer -> orderer.consensusType().equals("BFT"))
                .map(orderer -> Math.max(1, (orderer.consenters().size() - 1) / 3))
                .orElse(0);
    }
}
