package dev.grapevine.peer.config;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.ledger.index.ReadCache;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.HistoryMode;
import dev.grapevine.migration.takeover.PrivateDataTakeover;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/** Derives the settings of a peer's ledgers from its keys. */
public final class LedgerSettings {
    private LedgerSettings() {}

    /** Returns the directory for snapshots. */
    public static Path snapshots(Path storage, SettingValues values) {
        return values.get(LedgerKeys.SNAPSHOTS_ROOT_DIR).orElseGet(() -> storage.resolve("snapshots"));
    }

    /** Returns the only directory to which backups are written. */
    public static Path backups(Path storage, SettingValues values) {
        return values.get(LedgerKeys.BACKUPS_ROOT_DIR)
                .orElseGet(() -> storage.resolve("backups"))
                .toAbsolutePath();
    }

    public static PeerBackup backup(Path storage, SettingValues values, LedgerDirectory ledgers) {
        return new PeerBackup(
                storage,
                ledgers,
                new BackupDirectory(backups(storage, values)),
                values.get(LedgerKeys.BACKUPS_KEEP),
                (channel, conditions) -> PrivateDataTakeover.reportPending(storage, channel, conditions));
    }

    public static StateDatabase stateDatabase(SettingValues values) {
        return values.get(LedgerKeys.STATE_DATABASE).equalsIgnoreCase("CouchDB")
                ? StateDatabase.COUCHDB
                : StateDatabase.LEVELDB;
    }

    public static ValidationSettings validation(
            MspId organisation, SettingValues values, SignatureProvider provider, Executor workers) {
        return new ValidationSettings(
                stateDatabase(values),
                provider,
                workers,
                PrivateDataSettings.of(organisation, values),
                new QuerySettings(
                        values.get(LedgerKeys.INTERNAL_QUERY_LIMIT), new ReadCache(values.get(LedgerKeys.CACHE_SIZE))),
                values.get(LedgerKeys.TRUST_VALIDATION_CODES),
                history(values),
                releases(values));
    }

    /** Returns the releases in values that {@link PeerReader} has accepted. */
    public static FabricReleases releases(SettingValues values) {
        return FabricReleases.parse(values.get(LedgerKeys.FABRIC_RELEASE));
    }

    private static HistoryMode history(SettingValues values) {
        if (values.get(LedgerKeys.ENABLE_HISTORY_DATABASE)) {
            return HistoryMode.ENABLED;
        }
        return values.get(LedgerKeys.DELETE_DISABLED_HISTORY) ? HistoryMode.DELETED : HistoryMode.DISABLED;
    }
}
