package dev.grapevine.proto.health;

import dev.grapevine.proto.ChannelId;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that keeps new blocks from a channel, whatever its ledger is. A whole peer records each as a condition of
 * its ledger.
 *
 * <p>The peer records these faults as conditions only so that the metric {@code ledger_condition} reports them. Declare
 * a new finding in {@code Problem} or as a {@code Condition} instead.
 */
public enum ChannelFault {
    EXCLUDED(
            "excludes this peer in its configuration",
            "If a later block adds the organisation or its CA, make sure that this peer gets blocks. Otherwise ask the"
                    + " channel's administrators to change the configuration, or leave the channel."),
    HALTED(
            "halted",
            "Fix the reported cause. After a disk error the channel resumes within two minutes; otherwise restart this peer."
                    + " Until then it serves its stored blocks."),
    NOT_COMMITTING(
            "has stopped committing",
            "Check whether the disk responds and the CPU is free. A restart repeats the block, so take a thread dump"
                    + " with jstack first, and report the bug if the thread stays in one place."),
    MAINTENANCE(
            "gets no new blocks",
            "Wait until the ordering service leaves maintenance mode; this peer resumes automatically."),
    UNSERVED(
            "needs blocks that no peer serves",
            "Wait while the height grows: this peer pulls the blocks from the ordering service, unless"
                    + " peer.gossip.state.ordererFallback is false. Otherwise give it access to an orderer, or"
                    + " start a peer that has the blocks."),
    STALLED(
            "is stalled",
            "Check the log and gossip_rejected for refused or failed connections. Check addresses, TLS CAs and this"
                    + " organisation's entry in the channel configuration."),
    FALLING_BEHIND(
            "is falling behind",
            "This peer's disk, CPU or network is too slow for the channel's load. Provide more resources, or reduce its"
                    + " other load."),
    NO_ORDERER(
            "reaches no orderer",
            "Fix the reported causes; the peer keeps retrying. If it has no route by design, set peer.gossip.state.ordererFallback to false and do not let it lead.");

    /** Keeps the faults of one channel. Any thread may call it. */
    @FunctionalInterface
    public interface Sink {
        /** Raises a fault with its cause, or clears it if there is none. */
        void set(ChannelFault fault, Optional<String> detail);
    }

    private final String phrase;
    private final String remedy;

    ChannelFault(String phrase, String remedy) {
        this.phrase = phrase;
        this.remedy = remedy;
    }

    /** The words that follow "channel NAME" in a message. */
    public String phrase() {
        return phrase;
    }

    public String remedy() {
        return remedy;
    }

    /** Other peers make up for a missing route to the orderers. */
    public boolean isUnready() {
        return this != NO_ORDERER;
    }

    public HealthFinding in(ChannelId channel, String detail) {
        return new HealthFinding(
                name().toLowerCase(Locale.ROOT),
                isUnready() ? Severity.CRITICAL : Severity.WARNING,
                isUnready(),
                channel.name(),
                "channel " + channel,
                phrase + ": " + detail,
                remedy);
    }
}
