package dev.grapevine.peer.health;

import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The health checks for an operator. */
public final class PeerHealth {
    private PeerHealth() {}

    /**
     * Everything that is wrong; nothing while all is well.
     *
     * @param channels those that run
     */
    public static List<FailedCheck> judge(ChannelFaults faults, List<ChannelFacts> channels) {
        return Stream.of(
                        each(
                                faults.unjoined(),
                                "could not be joined: ",
                                "See to what it names, then join the channel again, or leave it."),
                        each(
                                faults.unopened(),
                                "cannot be opened: ",
                                "See to what it names: it is tried again every few seconds. Or leave the channel."),
                        each(
                                faults.excluded(),
                                "keeps this peer out by its configuration: ",
                                "Have the channel's administrators change that, or leave the channel."),
                        each(
                                faults.unwritable(),
                                "cannot be written: ",
                                "This peer resumes writing by itself within seconds once the disk works again."),
                        channels.stream().flatMap(channel -> judge(channel).stream()))
                .flatMap(failures -> failures)
                .toList();
    }

    private static Stream<FailedCheck> each(Map<ChannelId, String> channels, String what, String remedy) {
        return channels.entrySet().stream().map(channel -> failed(channel.getKey(), what + channel.getValue(), remedy));
    }

    private static Optional<FailedCheck> judge(ChannelFacts channel) {
        ChannelProgress progress = channel.progress();
        String heights = "at height " + Long.toUnsignedString(progress.height()) + " while others have "
                + Long.toUnsignedString(progress.known());
        if (channel.halted().isPresent()) {
            return Optional.of(failed(
                    channel.channel(),
                    "halted: " + channel.halted().get(),
                    "See to what it names. A disk that works again is noticed within two minutes; after anything"
                            + " else restart this peer. It serves what it has until then."));
        }
        if (channel.maintenance()) {
            return Optional.of(failed(
                    channel.channel(),
                    "gets no new blocks: its ordering service is in maintenance mode",
                    "Wait until the administrators of the ordering service have ended that; this peer goes on"
                            + " by itself."));
        }
        if (progress.standsStill()) {
            return Optional.of(failed(
                    channel.channel(),
                    "stands still for " + progress.minutesStill() + " minutes " + heights,
                    "Its log and gossip_rejected say whether others refuse this peer or cannot be reached:"
                            + " check addresses, TLS authorities and its place in the channel's configuration."));
        }
        return progress.fallsBehind()
                ? Optional.of(failed(
                        channel.channel(),
                        "falls behind: " + heights,
                        "Its disk, processor or network is slower than the channel is busy: give it more, or less else"
                                + " to do."))
                : Optional.empty();
    }

    private static FailedCheck failed(ChannelId channel, String reason, String remedy) {
        return new FailedCheck("channel " + channel, reason, remedy);
    }
}
