package dev.grapevine.migration.takeover;

import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The prospects of taking over one channel of a Go peer.
 *
 * @param height up to which the ledger can be taken over
 * @param failure why the channel cannot be taken over at all
 * @param damage why the copy would stop before the end of the block files
 * @param unvalidated the features that would end the channel's validation
 * @param legacyChaincodes the chaincodes that only {@code lscc} defines
 * @param endorsementPlugins the custom endorsement plugins in force, by chaincode
 * @param trusted the features that only earlier blocks have, for which the Go peer's validation codes would be used
 */
public record ChannelSurvey(
        ChannelId channel,
        boolean paused,
        long height,
        Optional<String> failure,
        Optional<String> damage,
        List<Feature> unvalidated,
        Set<String> legacyChaincodes,
        Map<String, String> endorsementPlugins,
        List<Feature> trusted) {

    /**
     * A feature of a channel that Grapevine cannot validate.
     *
     * @param description a clause such as "the application capabilities are older than V2_0"
     * @param block the first block that is affected
     * @param inForce whether the channel still has the feature, so that no later snapshot avoids it
     */
    public record Feature(String description, long block, boolean inForce) {}
}
