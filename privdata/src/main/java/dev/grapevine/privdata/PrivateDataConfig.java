package dev.grapevine.privdata;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.PrivateDataKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings for storing, pulling and reconciling private data.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 */
@PublicApi
public record PrivateDataConfig(@Internal SettingValues values) {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public PrivateDataConfig {
        values = values.checked(PrivateDataKeys.SECTION);
        for (String entry : values.get(PrivateDataKeys.ACCEPT_LOSS)) {
            if (!entry.matches("([\\w.-]+|\\*)(/([\\w.-]+|\\*)){2}")) {
                throw new IllegalArgumentException(PrivateDataKeys.ACCEPT_LOSS.name()
                        + " must list collections as CHANNEL/CHAINCODE/COLLECTION, but has '" + entry + "'");
            }
        }
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public PrivateDataConfig(
            boolean enabled,
            int transientstoreMaxBlockRetention,
            Duration pullRetryThreshold,
            boolean reconciliationEnabled,
            int reconcileBatchSize,
            Duration reconcileSleepInterval,
            Duration deprioritizedDataReconcilerInterval,
            boolean purgedKeyAuditLogging,
            boolean deliverImplicitCollectionsToAllReaders) {
        this(SettingValues.DEFAULTS
                .with(PrivateDataKeys.ENABLED, enabled)
                .with(PrivateDataKeys.TRANSIENTSTORE_MAX_BLOCK_RETENTION, transientstoreMaxBlockRetention)
                .with(PrivateDataKeys.PULL_RETRY_THRESHOLD, pullRetryThreshold)
                .with(PrivateDataKeys.RECONCILIATION_ENABLED, reconciliationEnabled)
                .with(PrivateDataKeys.RECONCILE_BATCH_SIZE, reconcileBatchSize)
                .with(PrivateDataKeys.RECONCILE_SLEEP_INTERVAL, reconcileSleepInterval)
                .with(PrivateDataKeys.DEPRIORITIZED_DATA_RECONCILER_INTERVAL, deprioritizedDataReconcilerInterval)
                .with(PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING, purgedKeyAuditLogging)
                .with(
                        PrivateDataKeys.DELIVER_IMPLICIT_COLLECTIONS_TO_ALL_READERS,
                        deliverImplicitCollectionsToAllReaders));
    }

    /** Sets two keys. All other keys have their defaults. */
    @Internal
    public PrivateDataConfig(boolean enabled, int transientstoreMaxBlockRetention) {
        this(SettingValues.DEFAULTS
                .with(PrivateDataKeys.ENABLED, enabled)
                .with(PrivateDataKeys.TRANSIENTSTORE_MAX_BLOCK_RETENTION, transientstoreMaxBlockRetention));
    }

    /** Returns the settings in which every key has its default. */
    public static PrivateDataConfig defaults() {
        return new PrivateDataConfig(SettingValues.DEFAULTS);
    }

    /** Returns {@code peer.gossip.pvtData.enabled}. */
    public boolean enabled() {
        return values.get(PrivateDataKeys.ENABLED);
    }

    /** Returns {@code peer.gossip.pvtData.transientstoreMaxBlockRetention}. */
    public int transientstoreMaxBlockRetention() {
        return values.get(PrivateDataKeys.TRANSIENTSTORE_MAX_BLOCK_RETENTION);
    }

    /** Returns {@code peer.gossip.pvtData.pullRetryThreshold}. */
    public Duration pullRetryThreshold() {
        return values.get(PrivateDataKeys.PULL_RETRY_THRESHOLD);
    }

    /** Returns {@code peer.gossip.pvtData.reconciliationEnabled}. */
    public boolean reconciliationEnabled() {
        return values.get(PrivateDataKeys.RECONCILIATION_ENABLED);
    }

    /** Returns {@code peer.gossip.pvtData.reconcileBatchSize}. */
    public int reconcileBatchSize() {
        return values.get(PrivateDataKeys.RECONCILE_BATCH_SIZE);
    }

    /** Returns {@code peer.gossip.pvtData.reconcileSleepInterval}. */
    public Duration reconcileSleepInterval() {
        return values.get(PrivateDataKeys.RECONCILE_SLEEP_INTERVAL);
    }

    /** Returns {@code ledger.pvtdataStore.deprioritizedDataReconcilerInterval}. */
    public Duration deprioritizedDataReconcilerInterval() {
        return values.get(PrivateDataKeys.DEPRIORITIZED_DATA_RECONCILER_INTERVAL);
    }

    /** Returns {@code ledger.pvtdataStore.purgedKeyAuditLogging}. */
    public boolean purgedKeyAuditLogging() {
        return values.get(PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING);
    }

    /** Returns {@code peer.gossip.pvtData.deliverImplicitCollectionsToAllReaders}. */
    public boolean deliverImplicitCollectionsToAllReaders() {
        return values.get(PrivateDataKeys.DELIVER_IMPLICIT_COLLECTIONS_TO_ALL_READERS);
    }
}
