package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.archive.ArchiveNote;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.archive.BlockReader;
import dev.grapevine.ledger.archive.FaultyStore;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ledger with private data, purges and large values is computed anew from its archive. */
@Tag("full")
class ArchivedLedgerTest {
    private final DamagedLedger files;
    private final FaultyStore store;
    private final long height;
    private final Map<String, Object> rightAnswers;

    ArchivedLedgerTest(@TempDir Path directory) throws IOException {
        files = DamagedLedger.create(directory.resolve("peer"));
        store = new FaultyStore(directory.resolve("archive"));
        height = files.open(RocksLedger::height);
        rightAnswers = files.open(this::answers);
        open(ledger -> ledger.pruner().prune(height - 1, Optional.empty(), Progress.NONE));
    }

    private <T> T open(DamagedLedger.Use<T> use) throws IOException {
        Path data = files.data();
        try (ArchiveAccess access = ArchiveAccess.of(store);
                LedgerDirectory ledgers = LedgerDirectory.open(
                        data.resolve("ledgers"), data.resolve("snapshots"), Optional.of(access), Meters.NONE);
                RocksLedger ledger = ledgers.open(NAME, new VirtualTime(1).newNode(), DamagedLedger.SETTINGS)) {
            return use.with(ledger);
        }
    }

    private Map<String, Object> answers(RocksLedger ledger) {
        Map<String, Object> answers = new TreeMap<>();
        DamagedLedger.questions(height).forEach((name, question) -> {
            if (!name.contains("block")) {
                answers.put(name, question.apply(ledger));
            }
        });
        for (long number = 0; number < height; number++) {
            BlockReader reader = ledger.blocks().reader();
            long wanted = number;
            answers.put(
                    "block " + number,
                    BlockPendingException.awaiting(() -> reader.block(wanted), Runnable::run)
                            .join());
        }
        answers.put("configuration", ledger.chain().configBlock());
        return answers;
    }

    private RepairOutcome repair(Beginning beginning) throws IOException {
        return new LedgerRepair(NAME, files.database(), DamagedLedger.SETTINGS, BlockSupply.NONE, Optional.of(store))
                .run(beginning, Long.MAX_VALUE, Progress.NONE);
    }

    private void loseTheState() throws IOException {
        Files.delete(FileDamage.kindsIn(files.database()).get("state").get(0));
    }

    private void assertWhole() throws IOException {
        assertThat(open(this::answers)).isEqualTo(rightAnswers);
        assertThat(this.<List<String>>open(ledger -> ledger.audit().run(new Pace(0, Progress.NONE))))
                .isEmpty();
    }

    @Test
    void aRebuildGivesTheSameAnswers() throws IOException {
        long first = open(ledger -> {
            ledger.rebuild(0);
            while (ledger.validatedHeight() < height && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
            return ledger.chain().first();
        });

        assertThat(first).isEqualTo(height - 1);
        assertWhole();
    }

    @Test
    void aRepairNeedsNoBackupAndLeavesTheBlocksInTheArchive() throws IOException {
        loseTheState();

        RepairOutcome outcome = repair(Beginning.GENESIS);

        assertThat(outcome.rebuilt()).isTrue();
        assertThat(outcome.first()).isEqualTo(height - 1);
        assertThat(outcome.dropped()).isEmpty();
        assertThat(outcome.deviation()).isEmpty();
        assertWhole();
    }

    @Test
    void aRepairFromABackupTakesTheLaterBlocksFromTheArchive() throws IOException {
        loseTheState();

        assertThat(repair(Beginning.backup(NAME, files.backups(), 0)).fetchedBlocks())
                .isZero();

        assertWhole();
    }

    @Test
    void aRepairNamesAnArchiveThatIsLeftOutAndKeepsTheBinding() throws IOException {
        ArchiveNote note = open(ledger -> ledger.blocks().binding().note());
        LedgerRepair without = new LedgerRepair(NAME, files.database(), DamagedLedger.SETTINGS, BlockSupply.NONE);
        assertThatThrownBy(() -> without.run(Beginning.GENESIS, Long.MAX_VALUE, Progress.NONE))
                .hasMessageStartingWith("its own files need no repair, but this command has no archive");
        loseTheState();

        assertThatThrownBy(() -> without.run(Beginning.GENESIS, Long.MAX_VALUE, Progress.NONE))
                .hasMessageContaining(note.location())
                .hasMessageNotContaining("--snapshot");

        // The backup is older than the binding.
        repair(Beginning.backup(NAME, files.backups(), 0));
        assertThat(this.<String>open(ledger -> ledger.blocks().binding().note().identity()))
                .isNotEmpty()
                .isEqualTo(note.identity());
    }

    @Test
    void aRepairChangesNothingWhileTheArchiveIsDamaged() throws IOException {
        loseTheState();
        Path segment = store.segments().get(0);
        byte[] intact = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOf(intact, intact.length / 2));

        assertThatThrownBy(() -> repair(Beginning.GENESIS)).hasMessageContaining(String.valueOf(segment.getFileName()));

        Files.write(segment, intact);
        repair(Beginning.GENESIS);
        assertWhole();
    }
}
