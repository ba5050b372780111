package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.backup.PurgedBackups;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup keeps private data as it was, and a later purge reaches both the restored peer and, in the end, the backups. */
class BackedUpPrivateDataTest {
    private static final KVRWSet PENDING = set("pending", "pushed before the backup");

    @TempDir
    private Path root;

    @Test
    void aRestoredPeerHasItsPrivateDataAndAppliesThePurgesThatItCatchesUpOn() throws IOException {
        BackupDirectory backups = new BackupDirectory(root.resolve("backups"));
        Path restored = root.resolve("restored");
        Proposed pending;
        try (PrivateDataChannel channel = open(root.resolve("data"))) {
            channel.write("ours", set("secret", "marked-value", "other", "stays"));
            pending = channel.propose(basic().writePrivate("ours", PENDING));
            channel.push(pending.id(), "ours", PENDING.toByteString());
        }
        new Restore(backups, backUp(root.resolve("data"), backups)).into(restored, Progress.NONE);

        try (PrivateDataChannel channel = open(restored).skipping(10)) {
            assertThat(channel.read("ours", "secret")).startsWith("marked-value");
            channel.commit(pending);
            channel.purge("ours", "secret");

            assertThat(channel.read("ours", "pending")).startsWith("pushed before the backup");
            assertThat(channel.read("ours", "secret")).isEmpty();
            assertThat(channel.read("ours", "other")).startsWith("stays");
            channel.pass(Duration.ofMinutes(61));
            channel.chain.sync();
        }

        assertThat(text(restored)).doesNotContain("marked-value");
        assertThat(text(backups.root())).contains("marked-value");
        backUp(restored, backups);
        assertThat(text(backups.root())).contains("stays").doesNotContain("marked-value");
    }

    @Test
    void aBackupLacksThePurgedDataThatItsLedgerHasYetToErase() throws IOException {
        BackupDirectory backups = new BackupDirectory(root.resolve("backups"));
        Path data = root.resolve("data");
        long purged;
        try (PrivateDataChannel channel = open(data)) {
            channel.write("ours", set("marked-key", "marked-value", "other", "stays"));
            channel.chain.run(RocksTables::flush);
            channel.push(
                    "never ordered", "ours", set("marked-key", "marked again").toByteString());
            purged = channel.purge("ours", "marked-key").block() + 1;
            channel.chain.sync();
        }

        Manifest backup = backUp(data, backups);

        assertThat(text(data)).contains("marked-value");
        assertThat(text(backups.root())).contains("stays").doesNotContain("marked");
        assertThat(new PurgedBackups(backups).holding(HandmadeChannel.NAME, purged))
                .isEmpty();
        assertThat(new PurgedBackups(backups).holding(HandmadeChannel.NAME, purged + 1))
                .containsExactly(1L);
        new Restore(backups, backup).into(root.resolve("restored"), Progress.NONE);
        try (PrivateDataChannel channel = open(root.resolve("restored"))) {
            assertThat(channel.height()).isEqualTo(purged);
            assertThat(channel.read("ours", "other")).startsWith("stays");
        }
    }

    private static PrivateDataChannel open(Path data) throws IOException {
        return new PrivateDataChannel(Files.createDirectories(data.resolve("ledgers/" + HandmadeChannel.NAME)), 1000);
    }

    private static Manifest backUp(Path data, BackupDirectory backups) throws IOException {
        try (LedgerDirectory ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE)) {
            return new PeerBackup(data, ledgers, backups, 1, (name, conditions) -> {})
                    .ofStopped(Optional.empty(), Progress.NONE)
                    .manifest();
        }
    }

    private static String text(Path directory) throws IOException {
        return String.join("", DatabaseFiles.read(directory).values());
    }
}
