package dev.grapevine.state.lag;

import dev.grapevine.proto.ChannelId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator of a peer that depends on others, has the periodic state transfer off and is far behind, what to change
 * (fabric-protocol.md 10.2). Once for each time it falls behind.
 */
public final class StragglerWarning {

    private final Logger log = LoggerFactory.getLogger(StragglerWarning.class);
    private final ChannelId channel;
    private final boolean enabled;
    private final boolean dependsOnOthers;
    private boolean warned;

    public StragglerWarning(ChannelId channel, boolean enabled, boolean dependsOnOthers) {
        this.channel = channel;
        this.enabled = enabled;
        this.dependsOnOthers = dependsOnOthers;
    }

    /** Whether a peer at {@code height} that receives block {@code number} is one to be warned. */
    public boolean isStraggler(long number, long height) {
        return !enabled && dependsOnOthers && Heights.isFar(height, number, false);
    }

    public void received(long number, long height) {
        boolean straggler = isStraggler(number, height);
        if (straggler && !warned) {
            log.warn(
                    "Far behind while periodic state transfer is disabled: channel={} height={}"
                            + " receivedBlock={}. Set peer.gossip.state.enabled=true",
                    channel,
                    Long.toUnsignedString(height),
                    Long.toUnsignedString(number));
        }
        warned = straggler;
    }
}
