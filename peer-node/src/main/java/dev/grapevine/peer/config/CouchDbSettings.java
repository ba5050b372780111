package dev.grapevine.peer.config;

import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.node.config.Settings;

/**
 * The keys below {@code ledger.state.couchDBConfig} that show in endorsements. They count only with {@code stateDatabase: CouchDB}.
 *
 * @param internalQueryLimit the size of the batches in which a Go peer fetches the results of a query
 * @param cacheSize the megabytes of a Go peer's state cache
 */
public record CouchDbSettings(int internalQueryLimit, int cacheSize) {
    private static final String PREFIX = "ledger.state.couchDBConfig.";

    /** Those of Fabric's sample configuration. */
    public static CouchDbSettings defaults() {
        return new CouchDbSettings(QuerySettings.DEFAULT_BATCH_SIZE, QuerySettings.DEFAULT_CACHE_MEGABYTES);
    }

    static CouchDbSettings read(Settings settings) {
        return new CouchDbSettings(
                settings.number(PREFIX + "internalQueryLimit", defaults().internalQueryLimit(), 1),
                settings.number(PREFIX + "cacheSize", defaults().cacheSize(), 0));
    }
}
