package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PrivateStateAudit;
import dev.grapevine.proto.admin.VerifiedLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;

/** A change of its metadata renews a private key, whose value then outlives the write set that has brought it. */
@Tag("slow")
@Tag("full")
class OutlivedValuesTest {
    private static final List<String> KEYS = List.of("a", "b");

    @TempDir
    private Path root;

    private PrivateDataChannel open() throws IOException {
        return new PrivateDataChannel(
                Files.createDirectories(new DamagedLedger(root).database().getParent()), 1000);
    }

    private static void outlive(PrivateDataChannel channel, String value) throws IOException {
        Height written = channel.write("short", set("a", value));
        channel.passUntil(written.block() + 2);
        channel.renew("short", "a");
        channel.passUntil(written.block() + 4);
        assertThat(channel.data.set(written, PrivateDataChannel.space("short"))).isEmpty();
        assertThat(channel.read("short", "a")).startsWith(value);
    }

    private static List<String> values(PrivateDataChannel channel) {
        return KEYS.stream().map(key -> channel.read("short", key)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "purged", "expired"})
    void aRebuildKeepsTheValueOfAKeyThatHadAnEarlierLife(String end) throws IOException {
        try (PrivateDataChannel channel = open()) {
            channel.write("short", set("a", "earlier"));
            switch (end) {
                case "deleted" -> channel.write("short", set("a", ""));
                case "purged" -> channel.purge("short", "a");
                default -> channel.passUntil(channel.height() + 4);
            }
            outlive(channel, "later");
            List<String> before = values(channel);

            channel.rebuild(channel.blocks.size());

            assertThat(values(channel)).isEqualTo(before);
        }
    }

    @Test
    void anyHistoryHasTheSameValuesAfterARebuildThatWasBegunTwice() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        try (PrivateDataChannel channel = open()) {
            for (int round = 0; round < 6; round++) {
                for (int step = 0; step < 6; step++) {
                    String key = KEYS.get(random.nextInt(KEYS.size()));
                    switch (random.nextInt(10)) {
                        case 0 -> channel.write("short", set(key, ""));
                        case 1 -> channel.purge("short", key);
                        case 2, 3, 4 -> channel.write("short", set(key, "value " + random.nextInt(2)));
                        default -> IntStream.range(0, 3).forEach(renewal -> channel.renew("short", key));
                    }
                }
                List<String> before = values(channel);
                int count = channel.blocks.size();

                channel.rebuild(random.nextInt(count));
                channel.rebuild(count);
                channel.skipping(1000 * (round + 1));

                assertThat(values(channel)).as("round %d", round).isEqualTo(before);
            }
        }
    }

    @Test
    void aPurgeErasesAValueThatARebuildHadSetAside() throws IOException {
        try (PrivateDataChannel channel = open()) {
            channel.write("short", set("a", ""));
            outlive(channel, "a secret that outlives");
            channel.rebuild(channel.blocks.size());

            channel.skipping(100).purge("short", "a");
            channel.pass(Duration.ofMinutes(61));
            channel.chain.sync();

            assertThat(DatabaseFiles.read(new DamagedLedger(root).database()).values())
                    .noneMatch(text -> text.contains("a secret that outlives"));
        }
    }

    /** Each expired key leaves tombstones. A search that steps over those of other keys makes a rebuild or a takeover quadratic. */
    @Test
    void aRebuildDoesNotStepOverTheTombstonesOfOtherKeys() throws IOException {
        try (PrivateDataChannel channel = open()) {
            int keys = 100;
            IntStream.range(0, keys).forEach(key -> channel.write("short", set("key " + key, "value")));
            PerfContext reads = channel.chain.use(open -> {
                open.db().setPerfLevel(PerfLevel.ENABLE_COUNT);
                return open.db().getPerfContext();
            });
            reads.reset();

            channel.rebuild(channel.blocks.size());

            assertThat(reads.getInternalDeleteSkippedCount()).isLessThan(10L * keys);
        }
    }

    /** Returns the values from before the damage. */
    private List<String> writeAndDamage(String... kinds) throws IOException {
        List<String> before;
        try (PrivateDataChannel channel = open()) {
            outlive(channel, "kept");
            before = values(channel);
            channel.chain.sync();
            channel.chain.run(RocksTables::flush);
            // The compactions take the expired write set out of the files.
            channel.pass(Duration.ofDays(1));
        }
        for (String kind : kinds) {
            for (Path file :
                    FileDamage.kindsIn(new DamagedLedger(root).database()).get(kind)) {
                Files.delete(file);
            }
        }
        return before;
    }

    private PrivateStateAudit repair() throws IOException {
        RepairOutcome outcome = new DamagedLedger(root).repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE);
        assertThat(outcome.rebuilt()).isTrue();
        return outcome.privateData().audit();
    }

    @Test
    void aRepairKeepsTheValue() throws IOException {
        List<String> before = writeAndDamage("state");

        assertThat(repair())
                .isEqualTo(PrivateStateAudit.newBuilder().setPresent(1).build());

        try (PrivateDataChannel channel = open()) {
            assertThat(values(channel)).isEqualTo(before);
        }
    }

    @Test
    void aRepairNamesTheValueIfItsOnlyCopyIsGoneAndSoDoesTheRestoreOfALaterBackup() throws IOException {
        writeAndDamage("private-keys");

        PrivateStateAudit audit = repair();

        assertThat(new AuditText(audit).hasFailed()).isTrue();
        assertThat(new AuditText(audit).lines())
                .containsExactly(
                        "1 private values are lost, and no other peer can send them; write their keys again:",
                        "  basic/short has the key hash " + Hex.of(Sha256.of(ByteString.copyFromUtf8("a")))
                                + " at version 5:0");
        DamagedLedger ledger = new DamagedLedger(root);
        assertThat(new Restore(ledger.backups(), ledger.backUp()).into(root.resolve("restored"), Progress.NONE))
                .map(VerifiedLedger::getPrivateState)
                .containsExactly(audit);
    }
}
