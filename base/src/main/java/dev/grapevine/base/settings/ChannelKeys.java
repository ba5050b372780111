package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of gossip in channels. */
public final class ChannelKeys {
    public static final Section SECTION = new Section("Gossip in channels");

    public static final Key<Duration> MEMBERSHIP_TRACKER_INTERVAL = SECTION.duration(
                    "peer.gossip.membershipTrackerInterval", "5s")
            .same("Interval for logging membership changes.");

    public static final Key<Integer> MAX_BLOCK_COUNT_TO_STORE =
            SECTION.count("peer.gossip.maxBlockCountToStore", 10).same("Recent blocks cached per channel for pulls.");

    public static final Key<Duration> REQUEST_STATE_INFO_INTERVAL = SECTION.duration(
                    "peer.gossip.requestStateInfoInterval", "4s")
            .same("Interval for requesting other peers' heights.");

    public static final Key<Duration> PUBLISH_STATE_INFO_INTERVAL = SECTION.duration(
                    "peer.gossip.publishStateInfoInterval", "4s")
            .same("Interval for publishing a changed height.");

    static {
        SECTION.ignored("peer.gossip.stateInfoRetentionInterval", "Has no effect in Fabric either.");
        SECTION.ignored("peer.gossip.skipBlockVerification", "Has no effect in Fabric either.");
    }

    private ChannelKeys() {}
}
