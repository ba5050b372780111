package dev.grapevine.bank.network;

import dev.grapevine.bank.checks.BackupsMatchChain;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.backup.Verification;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.LedgerOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Makes the backups of one peer, one at a time, and records each in the journal. A completed backup that is unusable fails the test. */
public final class Backups {
    private final Peer peer;
    private boolean hasBackup;

    Backups(Peer peer) {
        this.peer = peer;
    }

    private BackupDirectory directory() {
        return new BackupDirectory(peer.dataDirectory().resolve("backups"));
    }

    /** Makes a backup and verifies it. If the backup fails, the last good one has to be intact. */
    public synchronized void take() {
        long minHeight = peer.height();
        try {
            new AdminClient(peer.admin())
                    .operate(LedgerOperation.newBuilder().setBackup(BackupRequest.getDefaultInstance()), status -> {});
        } catch (RuntimeException failure) {
            if (hasBackup) {
                verifyNewest(0);
            }
            throw failure;
        }
        hasBackup = true;
        verifyNewest(minHeight);
    }

    private void verifyNewest(long minHeight) {
        try {
            Savepoint state = new Verification(directory(), newest())
                    .run(Progress.NONE)
                    .get(0)
                    .state();
            peer.journal()
                    .add(new BackupsMatchChain.Backup(
                            peer.id(), minHeight, state.height(), Hex.of(state.commitHash())));
        } catch (IOException damaged) {
            peer.journal().add(new BackupsMatchChain.Unusable(peer.id(), damaged.toString()));
        }
    }

    synchronized void restoreInto(Path target) throws IOException {
        new Restore(directory(), newest()).into(target, Progress.NONE);
    }

    private Manifest newest() throws IOException {
        return directory().newest(Optional.empty());
    }
}
