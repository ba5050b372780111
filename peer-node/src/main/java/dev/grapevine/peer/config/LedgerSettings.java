package dev.grapevine.peer.config;

import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.ledger.index.ReadCache;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.statedb.HistoryMode;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.settings.LedgerKeys;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/** Derives the settings of a peer's ledgers from its keys. */
public final class LedgerSettings {
    private LedgerSettings() {}

    /** Returns the directory for snapshots. */
    public static Path snapshots(Path storage, ServiceSettings services) {
        return services.snapshots().orElseGet(() -> storage.resolve("snapshots"));
    }

    public static ValidationSettings validation(
            MspId organisation,
            PeerSettings settings,
            ServiceSettings services,
            SignatureProvider provider,
            Executor workers) {
        CouchDbSettings couchDb = services.couchDb();
        return new ValidationSettings(
                services.stateDatabase(),
                provider,
                workers,
                PrivateDataSettings.of(organisation, settings.privateData().values()),
                new QuerySettings(couchDb.internalQueryLimit(), new ReadCache(couchDb.cacheSize())),
                services.get(LedgerKeys.TRUST_VALIDATION_CODES),
                history(services));
    }

    private static HistoryMode history(ServiceSettings services) {
        if (services.get(LedgerKeys.ENABLE_HISTORY_DATABASE)) {
            return HistoryMode.ENABLED;
        }
        return services.get(LedgerKeys.DELETE_DISABLED_HISTORY) ? HistoryMode.DELETED : HistoryMode.DISABLED;
    }
}
