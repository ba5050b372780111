package dev.grapevine.state;

import dev.grapevine.proto.Check;
import java.time.Duration;

/**
 * Settings of state transfer, with Fabric's keys ({@code peer.gossip.state.*} unless noted) and defaults.
 *
 * @param enabled {@code enabled}: whether the periodic anti-entropy round runs. Repair of gaps that are known stays on either
 *     way, otherwise a follower that misses one block never catches up
 * @param checkInterval {@code checkInterval}: pause between anti-entropy rounds
 * @param responseTimeout {@code responseTimeout}: how long a peer may take to answer a state request; longer suits slow links
 * @param batchSize {@code batchSize}: a request spans at most this many blocks plus one, ours and those we serve
 * @param maxRetries {@code maxRetries}: how many further peers are asked for the block we wait for before the first is asked again
 * @param blockBufferSize {@code blockBufferSize}: a gossiped block this far ahead of the chain is refused when there is little room; twice as many
 *     buffered blocks hold the orderer's stream back
 * @param channelSize {@code channelSize}: state requests waiting to be served; more are dropped. 0 serves none
 * @param nonBlockingCommitMode {@code peer.gossip.nonBlockingCommitMode}: drop an orderer's block instead of holding its
 *     stream back
 * @param ordererFallback {@code ordererFallback}, which Fabric lacks: a follower pulls from the ordering service while no peer serves its next
 *     block
 */
public record StateConfig(
        boolean enabled,
        Duration checkInterval,
        Duration responseTimeout,
        int batchSize,
        int maxRetries,
        int blockBufferSize,
        int channelSize,
        boolean nonBlockingCommitMode,
        boolean ordererFallback) {

    /** Settings with {@code ordererFallback} on. */
    public StateConfig(
            boolean enabled,
            Duration checkInterval,
            Duration responseTimeout,
            int batchSize,
            int maxRetries,
            int blockBufferSize,
            int channelSize,
            boolean nonBlockingCommitMode) {
        this(
                enabled,
                checkInterval,
                responseTimeout,
                batchSize,
                maxRetries,
                blockBufferSize,
                channelSize,
                nonBlockingCommitMode,
                true);
    }

    /** @throws IllegalArgumentException naming the key that is wrong and what would be right */
    public StateConfig {
        Check.positive("peer.gossip.state.checkInterval", checkInterval);
        Check.positive("peer.gossip.state.responseTimeout", responseTimeout);
        Check.between("peer.gossip.state.batchSize", batchSize, 1, 1000);
        Check.between("peer.gossip.state.maxRetries", maxRetries, 0, 1000);
        Check.between("peer.gossip.state.blockBufferSize", blockBufferSize, 1, 10_000);
        Check.between("peer.gossip.state.channelSize", channelSize, 0, 100_000);
    }

    /** Fabric's defaults: the periodic round is off. */
    public static StateConfig defaults() {
        return new StateConfig(false, Duration.ofSeconds(10), Duration.ofSeconds(3), 10, 3, 20, 100, false);
    }

    /** These settings with the periodic round on or off. */
    public StateConfig withEnabled(boolean value) {
        return new StateConfig(
                value,
                checkInterval,
                responseTimeout,
                batchSize,
                maxRetries,
                blockBufferSize,
                channelSize,
                nonBlockingCommitMode,
                ordererFallback);
    }
}
