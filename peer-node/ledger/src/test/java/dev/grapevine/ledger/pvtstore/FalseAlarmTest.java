package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.backup.CompletedBackup;
import dev.grapevine.ledger.backup.Manifest;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An intact ledger is not called damaged because of other files. */
@Tag("slow")
@Tag("full")
class FalseAlarmTest {
    @TempDir
    private static Path originals;

    private static DamagedLedger original;

    @TempDir
    private Path root;

    private DamagedLedger ledger;

    @BeforeAll
    static void create() throws IOException {
        original = DamagedLedger.create(originals.resolve("original"));
    }

    @BeforeEach
    void copy() throws IOException {
        ledger = original.copyTo(root.resolve("data"));
    }

    private Path file(String kind) throws IOException {
        return Iterables.getLast(FileDamage.kindsIn(ledger.database()).get(kind));
    }

    @Test
    void theUnfinishedFilesOfAKilledFlushAreNoDamage() throws IOException {
        Path state = file("state");
        byte[] blob = Files.readAllBytes(file("blob"));
        Files.write(ledger.database().resolve("000900.sst"), Arrays.copyOf(Files.readAllBytes(state), 100));
        Files.write(ledger.database().resolve("000901.blob"), Arrays.copyOf(blob, 100));

        Manifest backup = ledger.backUp();

        Files.delete(state);
        assertThat(ledger.repair(Beginning.backup(NAME, ledger.backups(), 0), BlockSupply.NONE, Progress.NONE)
                        .height())
                .isEqualTo(backup.heights().get(NAME));
    }

    @Test
    void aPowerCutMayLoseOnlyTheFirstPageOfAnUnsyncedWriteToTheManifest() throws IOException {
        Path manifest = file("MANIFEST");
        byte[] records = Arrays.copyOf(Files.readAllBytes(manifest), 200);
        Files.write(manifest, new byte[4096 - (int) (Files.size(manifest) % 4096) + 7], StandardOpenOption.APPEND);
        Files.write(manifest, records, StandardOpenOption.APPEND);

        assertThat(ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE)
                        .rebuilt())
                .isFalse();
    }

    @Test
    void damageInTheBackupDirectoryIsNotBlamedOnTheLedger() throws IOException {
        try (LedgerDirectory ledgers = ledger.directory()) {
            PeerBackup backup = new PeerBackup(ledger.data(), ledgers, ledger.backups(), 1, (name, conditions) -> {});
            ledger.open(open -> {
                Callable<CompletedBackup> run =
                        () -> backup.ofRunning(Optional.empty(), any -> Optional.of(open), Progress.NONE);
                assertThatCode(run::call).doesNotThrowAnyException();
                Path stored = copyInBackup(file("blob"));
                Files.write(stored, new byte[(int) Files.size(stored)]);

                assertThatCode(run::call).doesNotThrowAnyException();

                assertThat(stored).hasSameBinaryContentAs(file("blob"));
                assertThat(open.conditions().detail(Condition.DAMAGED)).isEmpty();
                Files.delete(stored);
                return backup.ofRunning(Optional.empty(), any -> Optional.of(open), Progress.NONE);
            });
        }
    }

    private Path copyInBackup(Path file) throws IOException {
        String hash = Hex.of(Sha256.of(ByteString.copyFrom(Files.readAllBytes(file))));
        try (Stream<Path> files = Files.walk(ledger.backups().root())) {
            return files.filter(stored -> stored.endsWith(hash)).findFirst().orElseThrow();
        }
    }
}
