package dev.grapevine.peer;

import dev.grapevine.ledger.backup.CompletedBackup;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.ServiceSettings;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Carries out an administrator's request for a backup, on a running or a stopped peer. */
public final class Backups {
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
    public static BackupResult ofStopped(PeerConfiguration configuration, BackupRequest request, Progress progress)
            throws IOException {
        NodeConfiguration node = configuration.node();
        return ofStopped(node.fileSystemPath(), node.localMspId(), configuration.services(), request, progress);
    }

    static BackupResult ofStopped(
            Path data, MspId organisation, ServiceSettings services, BackupRequest request, Progress progress)
            throws IOException {
        if (Files.notExists(data.resolve("format"))) {
            throw new IOException(data + " is not the directory of a Grapevine peer: it has no file 'format'");
        }
        try (FolderLock lock = FolderLock.tryTake(data, FolderFormat.CURRENT)
                        .orElseThrow(() -> new IOException(
                                "another process is using " + data + "; leave out --stopped if the peer is running"));
                LedgerDirectory ledgers = LedgerDirectory.open(LedgerFile.rootIn(data), Meters.NONE)) {
            for (ChannelId channel : ledgers.joined()) {
                StoredForks.report(ledgers, channel, organisation);
            }
            PeerBackup backup = services.backups().forPeer(data, ledgers);
            return result(backup, backup.ofStopped(channel(request), progress));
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
