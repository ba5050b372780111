package dev.grapevine.peer.maintenance;

import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.CompletedBackup;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backs up a running or a stopped peer, and restores a backup. */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    private Backups() {}

    static BackupResult ofRunning(PeerBackup backup, ServedChannels channels, BackupRequest request, Progress progress)
            throws IOException {
        return result(
                backup,
                backup.ofRunning(
                        channel(request), channel -> channels.find(channel).map(ServedChannel::ledger), progress));
    }

    /**
     * Backs up the directory of a peer that is not running. It opens no ledger and keeps the directory's format, so an earlier version can still
     * start on the directory and on the backup.
     *
     * @throws IOException if the directory is in use, or the backup fails
     */
    public static BackupResult ofStopped(StoppedLedgers.Settings settings, BackupRequest request, Progress progress)
            throws IOException {
        return StoppedLedgers.read(settings, stopped -> {
            for (ChannelId channel : stopped.ledgers().joined()) {
                StoredForks.report(stopped.ledgers(), channel, settings.organisation());
            }
            PeerBackup backup = LedgerSettings.backup(settings.directory(), settings.values(), stopped.ledgers());
            return result(backup, backup.ofStopped(channel(request), progress));
        });
    }

    /** Restores a backup, and fails if one of its ledgers is damaged. */
    public static void restore(Path backups, long number, Path target, Progress progress) throws IOException {
        BackupDirectory directory = new BackupDirectory(backups);
        for (VerifiedLedger ledger : new Restore(directory, directory.read(number)).into(target, progress)) {
            new AuditText(ledger.getPrivateState()).logFaults(LOG, new ChannelId(ledger.getChannel()));
            if (ledger.getDamageCount() > 0) {
                throw new IOException(
                        "backup " + number + " is restored, but its ledger of channel " + ledger.getChannel()
                                + " is damaged: " + ledger.getDamage(0) + "; run 'grapevine ledger repair'");
            }
        }
    }

    private static Optional<ChannelId> channel(BackupRequest request) {
        return request.hasChannel() ? Optional.of(new ChannelId(request.getChannel())) : Optional.empty();
    }

    private static BackupResult result(PeerBackup backup, CompletedBackup completed) {
        BackupResult.Builder result = BackupResult.newBuilder()
                .setNumber(completed.manifest().number())
                .setDirectory(backup.backups().root().toString())
                .setSize(completed.manifest().size())
                .setCopied(completed.copiedBytes())
                .setWarning(completed.warning().orElse(""));
        completed.manifest().heights().forEach((channel, height) -> result.putHeights(channel.name(), height));
        return result.build();
    }
}
