package dev.grapevine.peer.config;

import dev.grapevine.proto.settings.LedgerKeys;
import dev.grapevine.proto.settings.SettingValues;

/**
 * The keys below {@code ledger.state.couchDBConfig} that show in endorsements. They count only with {@code stateDatabase: CouchDB}.
 *
 * @param internalQueryLimit the size of the batches in which a Go peer fetches the results of a query
 * @param cacheSize the megabytes of a Go peer's state cache
 */
public record CouchDbSettings(int internalQueryLimit, int cacheSize) {
    public static CouchDbSettings defaults() {
        return of(SettingValues.DEFAULTS);
    }

    static CouchDbSettings of(SettingValues values) {
        return new CouchDbSettings(values.get(LedgerKeys.INTERNAL_QUERY_LIMIT), values.get(LedgerKeys.CACHE_SIZE));
    }
}
