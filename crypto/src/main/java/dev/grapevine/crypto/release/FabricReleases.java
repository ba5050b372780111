package dev.grapevine.crypto.release;

import dev.grapevine.proto.ChannelId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The releases of Fabric that an operator has named for a peer's channels.
 *
 * @param usual applies to the channels that have none of their own
 */
public record FabricReleases(Optional<FabricRelease> usual, Map<ChannelId, FabricRelease> ofChannels) {
    public static final FabricReleases NONE = new FabricReleases(Optional.empty(), Map.of());

    /** Names one release for all channels. */
    public static FabricReleases of(FabricRelease release) {
        return new FabricReleases(Optional.of(release), Map.of());
    }

    /**
     * Reads entries such as {@code 3.1.6} for all channels and {@code trade=2.5.17} for one.
     *
     * @throws IllegalArgumentException if an entry is malformed, or two entries contradict each other
     */
    public static FabricReleases parse(List<String> entries) {
        Optional<FabricRelease> usual = Optional.empty();
        Map<ChannelId, FabricRelease> ofChannels = new HashMap<>();
        for (String entry : entries) {
            int equals = entry.indexOf('=');
            FabricRelease release = FabricRelease.parse(entry.substring(equals + 1));
            if (equals < 0) {
                requireSame(usual, release, "all channels");
                usual = Optional.of(release);
            } else {
                ChannelId channel = channel(entry.substring(0, equals).strip());
                requireSame(Optional.ofNullable(ofChannels.put(channel, release)), release, "channel " + channel);
            }
        }
        return new FabricReleases(usual, Map.copyOf(ofChannels));
    }

    private static ChannelId channel(String name) {
        if (!ChannelId.isLegal(name)) {
            throw new IllegalArgumentException(
                    "'" + name + "' is no channel name; write CHANNEL=RELEASE, such as trade=" + FabricRelease.NEWEST);
        }
        return new ChannelId(name);
    }

    private static void requireSame(Optional<FabricRelease> earlier, FabricRelease release, String subject) {
        if (earlier.isPresent() && !earlier.get().equals(release)) {
            throw new IllegalArgumentException(
                    "both " + earlier.get() + " and " + release + " are named for " + subject + "; name one release");
        }
    }

    /** Returns the rules that are named for a channel; empty if the peer must stop before a disputed transaction. */
    public Optional<FabricRules> named(ChannelId channel) {
        return Optional.ofNullable(ofChannels.get(channel)).or(() -> usual).map(FabricRelease::rules);
    }

    /** Returns the rules for a channel's reads, snapshots and identity checks. */
    public FabricRules rules(ChannelId channel) {
        return named(channel).orElse(FabricRules.ORIGINAL);
    }

    /** Returns a warning for each release that is newer than the known ones. */
    public List<String> warnings() {
        return Stream.concat(usual.stream(), ofChannels.values().stream())
                .distinct()
                .sorted()
                .flatMap(release -> release.warning().stream())
                .toList();
    }
}
