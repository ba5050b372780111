package dev.grapevine.state;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.SettingValues;
import dev.grapevine.proto.settings.StateTransferKeys;
import java.time.Duration;

/**
 * The settings of state transfer, which fetches missing blocks from other peers.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 */
@PublicApi
public record StateConfig(@Internal SettingValues values) {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public StateConfig {
        values = values.checked(StateTransferKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public StateConfig(
            boolean enabled,
            Duration checkInterval,
            Duration responseTimeout,
            int batchSize,
            int maxRetries,
            int blockBufferSize,
            int channelSize,
            boolean nonBlockingCommitMode) {
        this(SettingValues.DEFAULTS
                .with(StateTransferKeys.ENABLED, enabled)
                .with(StateTransferKeys.CHECK_INTERVAL, checkInterval)
                .with(StateTransferKeys.RESPONSE_TIMEOUT, responseTimeout)
                .with(StateTransferKeys.BATCH_SIZE, batchSize)
                .with(StateTransferKeys.MAX_RETRIES, maxRetries)
                .with(StateTransferKeys.BLOCK_BUFFER_SIZE, blockBufferSize)
                .with(StateTransferKeys.CHANNEL_SIZE, channelSize)
                .with(StateTransferKeys.NON_BLOCKING_COMMIT_MODE, nonBlockingCommitMode));
    }

    /** Returns the settings in which every key has its default. */
    public static StateConfig defaults() {
        return new StateConfig(SettingValues.DEFAULTS);
    }

    /** Returns {@code peer.gossip.state.enabled}. */
    public boolean enabled() {
        return values.get(StateTransferKeys.ENABLED);
    }

    /** Returns {@code peer.gossip.state.checkInterval}. */
    public Duration checkInterval() {
        return values.get(StateTransferKeys.CHECK_INTERVAL);
    }

    /** Returns {@code peer.gossip.state.responseTimeout}. */
    public Duration responseTimeout() {
        return values.get(StateTransferKeys.RESPONSE_TIMEOUT);
    }

    /** Returns {@code peer.gossip.state.batchSize}. */
    public int batchSize() {
        return values.get(StateTransferKeys.BATCH_SIZE);
    }

    /** Returns {@code peer.gossip.state.maxRetries}. */
    public int maxRetries() {
        return values.get(StateTransferKeys.MAX_RETRIES);
    }

    /** Returns {@code peer.gossip.state.blockBufferSize}. */
    public int blockBufferSize() {
        return values.get(StateTransferKeys.BLOCK_BUFFER_SIZE);
    }

    /** Returns {@code peer.gossip.state.channelSize}. */
    public int channelSize() {
        return values.get(StateTransferKeys.CHANNEL_SIZE);
    }

    /** Returns {@code peer.gossip.nonBlockingCommitMode}. */
    public boolean nonBlockingCommitMode() {
        return values.get(StateTransferKeys.NON_BLOCKING_COMMIT_MODE);
    }

    /** Returns {@code peer.gossip.state.ordererFallback}. */
    public boolean ordererFallback() {
        return values.get(StateTransferKeys.ORDERER_FALLBACK);
    }

    /**
     * Returns a copy with periodic state transfer on or off. Known gaps are requested in either case, because a
     * follower that misses a block would otherwise never catch up.
     */
    public StateConfig withEnabled(boolean value) {
        return new StateConfig(values.with(StateTransferKeys.ENABLED, value));
    }
}
