package dev.grapevine.state;

import dev.grapevine.proto.ChannelId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a channel may still commit. A fork or an unacceptable configuration halts it for good: it keeps serving what it has, takes
 * nothing more, and says why (Fabric: "will halt channel processing", or a panic). A failing disk may recover.
 */
final class ChannelHalt {
    private final Logger log = LoggerFactory.getLogger(ChannelHalt.class);
    private final ChannelId channel;
    private final Runnable onHalt;
    private @Nullable String reason;
    private @Nullable String obstacle;
    private boolean isStopped;

    ChannelHalt(ChannelId channel, Runnable onHalt) {
        this.onHalt = onHalt;
        this.channel = channel;
    }

    boolean isHalted() {
        return reason != null;
    }

    /** Whether this peer has left the channel or is stopping. */
    boolean isStopped() {
        return isStopped;
    }

    /** Why it commits nothing at the moment. */
    Optional<String> reason() {
        return Optional.ofNullable(reason == null ? obstacle : reason);
    }

    /** Ends the channel's work without alarm: this peer leaves it or stops. */
    void quietly() {
        isStopped = true;
        if (reason == null) {
            reason = "stopped";
            onHalt.run();
        }
    }

    /** Notes an obstacle that may pass, such as a failing disk. */
    void meanwhile(String why) {
        if (obstacle == null) {
            log.error("Channel is stalled and will retry: channel={} reason={}", channel, why);
        }
        obstacle = why;
    }

    /** Notes that the obstacle has passed. */
    void over() {
        if (obstacle != null) {
            log.info("Channel has resumed: channel={}", channel);
            obstacle = null;
        }
    }

    /** Halts the channel for good. Only the first reason counts, since later failures follow from it. */
    void because(String why) {
        if (reason == null) {
            reason = why;
            log.error("Channel is halted until this peer is restarted: channel={} reason={}", channel, why);
            onHalt.run();
        }
    }
}
