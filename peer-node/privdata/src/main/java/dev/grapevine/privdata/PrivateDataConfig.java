package dev.grapevine.privdata;

import dev.grapevine.proto.Check;
import java.time.Duration;

/**
 * How a peer deals with private data. The keys are below {@code peer.gossip.pvtData} unless noted.
 *
 * @param enabled {@code enabled}: whether the peer takes, fetches and gives private data
 * @param transientstoreMaxBlockRetention blocks after which a pushed set goes that no transaction has claimed
 * @param pullRetryThreshold how long a new block's sets are pulled if reconciliation is off, and how long DeliverWithPrivateData waits for
 *     them, which is ten seconds at most
 * @param reconciliationEnabled whether a set is still asked for after that time
 * @param reconcileBatchSize most blocks whose sets are asked for in one request
 * @param reconcileSleepInterval the longest pause between two attempts at a set in its first hour
 * @param deprioritizedDataReconcilerInterval below {@code ledger.pvtdataStore}: the pause after the first hour
 * @param purgedKeyAuditLogging below {@code ledger.pvtdataStore}: whether the log names a purged key, and not only its hash
 * @param deliverImplicitCollectionsToAllReaders whether clients of other organisations get this one's implicit collections with blocks
 */
public record PrivateDataConfig(
        boolean enabled,
        int transientstoreMaxBlockRetention,
        Duration pullRetryThreshold,
        boolean reconciliationEnabled,
        int reconcileBatchSize,
        Duration reconcileSleepInterval,
        Duration deprioritizedDataReconcilerInterval,
        boolean purgedKeyAuditLogging,
        boolean deliverImplicitCollectionsToAllReaders) {

    /** @throws IllegalArgumentException naming the key that is wrong */
    public PrivateDataConfig {
        Check.positive("peer.gossip.pvtData.transientstoreMaxBlockRetention", transientstoreMaxBlockRetention);
        Check.positive("peer.gossip.pvtData.reconcileBatchSize", reconcileBatchSize);
        Check.positive("peer.gossip.pvtData.reconcileSleepInterval", reconcileSleepInterval);
        Check.positive("ledger.pvtdataStore.deprioritizedDataReconcilerInterval", deprioritizedDataReconcilerInterval);
    }

    /** The defaults but for these two. */
    public PrivateDataConfig(boolean enabled, int transientstoreMaxBlockRetention) {
        this(
                enabled,
                transientstoreMaxBlockRetention,
                Duration.ofSeconds(60),
                true,
                10,
                Duration.ofMinutes(1),
                Duration.ofHours(1),
                false,
                false);
    }

    /** The values of Fabric's sample configuration, except that purged keys stay out of the log. */
    public static PrivateDataConfig defaults() {
        return new PrivateDataConfig(true, 20_000);
    }
}
