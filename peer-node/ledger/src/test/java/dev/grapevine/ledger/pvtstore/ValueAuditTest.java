package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;

@Tag("full")
class ValueAuditTest {
    @TempDir
    private Path root;

    private PrivateDataChannel channel;

    @BeforeEach
    void open() throws IOException {
        channel = new PrivateDataChannel(
                Files.createDirectories(new DamagedLedger(root).database().getParent()), 1000);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    private PrivateStateAudit audit() {
        return channel.data.audit(bytes -> {});
    }

    private static PrivateStateAudit.Builder expected() {
        return PrivateStateAudit.newBuilder();
    }

    private static byte[] row(String key) {
        return StateKeys.entry(space("ours"), Sha256.of(ByteString.copyFromUtf8(key)));
    }

    @Test
    void countsEachKeyOfItsOwnCollectionsOnceAcrossSlices() {
        channel.write(
                "ours",
                set(IntStream.range(0, 1500)
                        .boxed()
                        .flatMap(key -> Stream.of("key " + key, "value"))
                        .toArray(String[]::new)));
        channel.write("ours", set("key 0", ""));
        channel.writeWithout("ours", set("key 1", "newer", "absent", "value"));
        channel.renew("ours", "absent");
        channel.writeWithout("theirs", set("foreign", "value"));

        assertThat(audit()).isEqualTo(expected().setPresent(1498).setMissing(2).build());
    }

    /** The write set of a renewal cannot bring the value, so it does not matter whether it is missing too. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aValueIsLostOnceItsMissingWriteSetHasExpired(boolean hasTheRenewal) {
        Height written = channel.writeWithout("short", set("renewed", "value"));
        channel.passUntil(written.block() + 2);
        if (hasTheRenewal) {
            channel.renew("short", "renewed");
        } else {
            channel.renewWithout("short", "renewed");
        }
        assertThat(audit().getMissing()).isOne();

        channel.passUntil(written.block() + 4);

        assertThat(audit().getLost()).isOne();
    }

    @Test
    void aMissingWriteSetWithAnOlderValueDoesNotCount() {
        channel.writeWithout("ours", set("key", "older"));
        channel.write("ours", set("key", "newer"));

        channel.chain.write((open, batch) -> batch.delete(open.of(Table.PRIVATE_KEYS), row("key")));

        assertThat(audit().getLost()).isOne();
    }

    @Test
    void erasesAValueWithoutAHashWhichAClosedLedgerOnlyReports() {
        byte[] value = PrivateRows.value(ByteString.copyFromUtf8("stray"), ByteString.copyFromUtf8("value"));
        channel.chain.write((open, batch) -> batch.put(open.of(Table.PRIVATE_KEYS), row("stray"), value));

        assertThat(ValueAudit.ofClosed(channel.store).run(bytes -> {}))
                .isEqualTo(expected().setWithoutHash(1).build());
        assertThat(audit()).isEqualTo(expected().setErased(1).build());
        assertThat(audit()).isEqualTo(expected().build());
    }

    @Test
    void doesNotStepOverTheTombstonesOfOtherKeys() {
        int keys = 100;
        channel.write(
                "ours",
                set(IntStream.range(0, keys)
                        .boxed()
                        .flatMap(key -> Stream.of("lost " + key, "value"))
                        .toArray(String[]::new)));
        channel.chain.write((open, batch) -> {
            for (byte[] row : TableRows.keys(open, Table.PRIVATE_KEYS, new byte[0])) {
                batch.delete(open.of(Table.PRIVATE_KEYS), row);
            }
        });
        PerfContext reads = channel.chain.use(open -> {
            open.db().setPerfLevel(PerfLevel.ENABLE_COUNT);
            return open.db().getPerfContext();
        });
        reads.reset();

        assertThat(audit().getLost()).isEqualTo(keys);

        assertThat(reads.getInternalDeleteSkippedCount()).isLessThan(10L * keys);
    }

    @Test
    void aRebuildEndsTheAuditBeforeItErasesAnything() {
        channel.write("ours", set("key", "value"));

        PrivateStateAudit audit = channel.data.audit(bytes -> channel.store.clear(0));

        assertThat(audit.getObstacle()).isEqualTo("only 0 of 3 blocks are validated");
        assertThat(channel.chain.get(Table.PRIVATE_KEYS, row("key"))).isPresent();
    }

    @Test
    void aPurgedValueIsNotRecoveredAfterARollback() {
        channel.write("ours", set("key", "value"));
        Height purge = channel.purge("ours", "key");
        channel.rollBack(purge.block());
        var value = new PlainValue(space("ours"), ByteString.copyFromUtf8("key"), ByteString.copyFromUtf8("value"));

        assertThat(PrivateDataChannel.<Long>await(done -> channel.data.recover(List.of(value), done)))
                .isZero();
    }

    /** Org2 was a member of the collection until just before the write. */
    @ParameterizedTest
    @ValueSource(strings = {"state", "private-sets", "private-keys"})
    void aRepairAsAnotherMemberOfTheChannelChangesNothing(String damaged) throws IOException {
        channel.write("ours", set("shared", "value"));
        channel.define(collection("ours", ORG1));
        channel.write("ours", set("own", "value"));
        channel.chain.sync();
        channel.chain.run(RocksTables::flush);
        channel.close();
        DamagedLedger ledger = new DamagedLedger(root);
        Files.delete(FileDamage.kindsIn(ledger.database()).get(damaged).get(0));
        var wrong = new ValidationSettings(
                StateDatabase.LEVELDB,
                SignatureProvider.fastest(),
                Runnable::run,
                new PrivateDataSettings(new MspId(ORG2), 1000));

        assertThatThrownBy(() -> new LedgerRepair(HandmadeChannel.NAME, ledger.database(), wrong, BlockSupply.NONE)
                        .run(Beginning.GENESIS, Long.MAX_VALUE, Progress.NONE))
                .hasMessageStartingWith("peer.localMspId is Org2MSP, which is not entitled");

        assertThat(ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE)
                        .privateData()
                        .audit())
                .isEqualTo(expected().setPresent(2).build());
    }
}
