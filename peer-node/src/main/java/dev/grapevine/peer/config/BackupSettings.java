package dev.grapevine.peer.config;

import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.takeover.PrivateDataTakeover;
import dev.grapevine.proto.settings.LedgerKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of backups.
 *
 * @param directory the only place to which backups are written; empty for {@code backups} in the peer's directory ({@code ledger.backups.rootDir})
 * @param keep the number of backups that are kept of all channels, and of each single channel ({@code ledger.backups.keep})
 */
public record BackupSettings(Optional<Path> directory, int keep) {

    public BackupSettings {
        if (keep < 1) {
            throw new IllegalArgumentException("at least one backup must be kept, not " + keep);
        }
    }

    public static BackupSettings defaults() {
        return of(SettingValues.DEFAULTS);
    }

    static BackupSettings of(SettingValues values) {
        return new BackupSettings(values.get(LedgerKeys.BACKUPS_ROOT_DIR), values.get(LedgerKeys.BACKUPS_KEEP));
    }

    /** Returns the directory of a peer's backups. */
    public Path rootFor(Path data) {
        return directory.orElseGet(() -> data.resolve("backups")).toAbsolutePath();
    }

    /** Applies the settings to a peer's directory. */
    public PeerBackup forPeer(Path data, LedgerDirectory ledgers) {
        return new PeerBackup(
                data,
                ledgers,
                new BackupDirectory(rootFor(data)),
                keep,
                (channel, conditions) -> PrivateDataTakeover.reportPending(data, channel, conditions));
    }
}
