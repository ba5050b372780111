package dev.grapevine.peer.health;

import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The health checks for an operator. */
public final class PeerHealth {
    /** The health check and {@code doctor} give this advice about a fork. */
    public static final String FORK_REMEDY =
            "Do not let clients use this peer. Run 'grapevine ledger rebuild', or join again from"
                    + " another organisation's snapshot, and report the difference as a bug.";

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
                                "Fix that cause and join the channel again, or leave the channel."),
                        each(
                                faults.unopened(),
                                "cannot be opened: ",
                                "Fix that cause; the peer retries every few seconds. Or leave the channel."),
                        each(
                                faults.excluded(),
                                "excludes this peer in its configuration: ",
                                "Ask the channel's administrators to change the configuration, or leave the channel."),
                        each(
                                faults.unwritable(),
                                "cannot be written: ",
                                "This peer resumes writing by itself within seconds once the disk works again."),
                        channels.stream()
                                .flatMap(channel -> channel
                                        .fork()
                                        .map(fork -> failed(channel.channel(), "has forked: " + fork, FORK_REMEDY))
                                        .stream()),
                        channels.stream().flatMap(channel -> judge(channel).stream()))
                .flatMap(failures -> failures)
                .toList();
    }

    private static Stream<FailedCheck> each(Map<ChannelId, String> channels, String what, String remedy) {
        return channels.entrySet().stream().map(channel -> failed(channel.getKey(), what + channel.getValue(), remedy));
    }

    private static Optional<FailedCheck> judge(ChannelFacts channel) {
        ChannelProgress progress = channel.progress();
        String heights = "at height " + Long.toUnsignedString(progress.height()) + " while other nodes are at "
                + Long.toUnsignedString(progress.known());
        if (channel.halted().isPresent()) {
            return Optional.of(failed(
                    channel.channel(),
                    "halted: " + channel.halted().get(),
                    "Fix that cause. After a disk error the channel resumes within two minutes; otherwise"
                            + " restart this peer. Until then it serves its stored blocks."));
        }
        if (channel.stall().isPresent()) {
            return Optional.of(
                    failed(
                            channel.channel(),
                            "has stopped committing: " + channel.stall().get(),
                            "Check whether the disk responds and the CPU is free. A restart repeats the block, so take"
                                    + " a thread dump with jstack first, and report the bug if the thread stays in one place."));
        }
        if (channel.maintenance()) {
            return Optional.of(failed(
                    channel.channel(),
                    "gets no new blocks: its ordering service is in maintenance mode",
                    "Wait until the ordering service leaves maintenance mode; this peer resumes" + " automatically."));
        }
        if (channel.unserved()) {
            return Optional.of(failed(
                    channel.channel(),
                    "needs blocks that no peer serves: it is at height " + Long.toUnsignedString(progress.height())
                            + ", and the peers that are ahead have pruned the next block, have joined from a later"
                            + " snapshot, or do not respond",
                    "Wait while the height grows: this peer pulls the blocks from the ordering service, unless"
                            + " peer.gossip.state.ordererFallback is false. Otherwise look for 'Cannot pull blocks' in the"
                            + " log, or unjoin the channel and join it from a recent snapshot."));
        }
        if (progress.standsStill()) {
            return Optional.of(failed(
                    channel.channel(),
                    "has been stalled for " + progress.minutesStill() + " minutes " + heights,
                    "Check the log and gossip_rejected for refused or failed connections. Check addresses,"
                            + " TLS CAs and this organisation's entry in the channel configuration."
                            + channel.heapNeed()
                                    .map(need -> " The next block may also be too large: " + need + ".")
                                    .orElse("")));
        }
        return progress.fallsBehind()
                ? Optional.of(failed(
                        channel.channel(),
                        "is falling behind: " + heights,
                        "Its disk, CPU or network is too slow for the channel's load. Provide more resources, or"
                                + " reduce its other load."))
                : Optional.empty();
    }

    private static FailedCheck failed(ChannelId channel, String reason, String remedy) {
        return new FailedCheck("channel " + channel, reason, remedy);
    }
}
