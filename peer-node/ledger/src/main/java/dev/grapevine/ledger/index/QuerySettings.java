package dev.grapevine.ledger.index;

import dev.grapevine.base.settings.LedgerKeys;

/**
 * The settings of a Go peer with CouchDB that show in endorsements. All channels of a peer share one such object.
 *
 * @param batchSize {@code ledger.state.couchDBConfig.internalQueryLimit}
 */
public record QuerySettings(int batchSize, ReadCache cache) {
    /** The value of {@code internalQueryLimit} in Fabric's sample configuration. */
    public static final int DEFAULT_BATCH_SIZE = LedgerKeys.INTERNAL_QUERY_LIMIT.defaultValue();

    /** The value of {@code cacheSize} in Fabric's sample configuration. */
    public static final int DEFAULT_CACHE_MEGABYTES = LedgerKeys.CACHE_SIZE.defaultValue();

    /** Fabric's sample configuration. */
    public static QuerySettings defaults() {
        return new QuerySettings(DEFAULT_BATCH_SIZE, new ReadCache(DEFAULT_CACHE_MEGABYTES));
    }
}
