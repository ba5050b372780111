package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.privatedata.OldCopies.Remaining;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.pvtstore.rows.MissingCounts;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Purged and expired private data leaves the files. */
class ErasureTest {
    private static final KVRWSet MARKED = set("marked-key", "marked-value", "other-key", "other-value");

    @TempDir
    Path folder;

    private PrivateDataChannel channel;

    @BeforeEach
    void open() {
        channel = new PrivateDataChannel(folder, 1000);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    private String files() throws IOException {
        channel.chain.sync();
        String all = String.join("", DatabaseFiles.read(folder).values());
        return Pattern.compile("(marked|other)-(key|value)")
                .matcher(all)
                .results()
                .map(MatchResult::group)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private double erasures() {
        return channel.meters.value("privdata_erasures");
    }

    private void writeTables() {
        channel.chain.run(RocksTables::flush);
    }

    @Test
    @Tag("private-data-purge")
    void anHourAfterAPurgeNeitherKeyNorValueIsInAnyFile() throws IOException {
        channel.write("ours", MARKED);
        writeTables();
        channel.write("ours", set("marked-key", "marked-value again"));
        channel.push("never ordered", "ours", MARKED.toByteString());
        channel.purge("ours", "marked-key");
        assertThat(files()).contains("marked-key marked-value");

        channel.pass(Duration.ofMinutes(61));

        assertThat(files()).isEqualTo("other-key other-value");
        assertThat(erasures()).isOne();
        assertThat(channel.read("ours", "other-key")).startsWith("other-value");
    }

    private List<Long> purgedAndErased() {
        ErasureStatus status = channel.data.erasure().status().orElseThrow();
        assertThat(channel.meters.value("privdata_purged_height")).isEqualTo((double) status.getPurgedHeight());
        assertThat(channel.meters.value("privdata_erased_height")).isEqualTo((double) status.getErasedHeight());
        return List.of(status.getPurgedHeight(), status.getErasedHeight());
    }

    @Test
    void aRequestErasesAtOnceAndTheStatusFollows() throws IOException {
        channel.write("ours", MARKED);
        assertThat(purgedAndErased()).containsExactly(0L, 0L);
        long first = channel.purge("ours", "marked-key").block() + 1;
        assertThat(purgedAndErased()).containsExactly(first, 0L);

        assertThat(channel.data.erasure().request().join().getObstacle()).isEmpty();

        assertThat(files()).isEqualTo("other-key other-value");
        assertThat(purgedAndErased()).containsExactly(first, first);
        channel.purge("ours", "other-key");
        assertThat(purgedAndErased()).containsExactly(first + 1, first);
    }

    @Test
    void noErasureIsReportedWhileAnOldCopyRemainsAndItIsTriedAgainSoon() {
        AtomicReference<Remaining> obstacle = new AtomicReference<>(Remaining.because("a copy is in use", true));
        channel.close();
        PrivateDataSettings usual = new PrivateDataSettings(new MspId(PrivateDataChannel.ORG1), 1000);
        channel = new PrivateDataChannel(folder, usual.with(purges -> obstacle.get()), true);
        long purged = channel.purge("ours", "marked-key").block() + 1;

        channel.pass(Duration.ofHours(1));
        assertThat(channel.data.erasure().status().map(ErasureStatus::getObstacle))
                .contains("a copy is in use");
        assertThat(purgedAndErased()).containsExactly(purged, 0L);
        assertThat(erasures()).isZero();

        obstacle.set(Remaining.NOTHING);
        channel.pass(Duration.ofMinutes(1));
        assertThat(purgedAndErased()).containsExactly(purged, purged);
        assertThat(erasures()).isOne();

        obstacle.set(Remaining.because("a copy has come back", true));
        channel.pass(Duration.ofHours(1));
        assertThat(purgedAndErased()).containsExactly(purged, 0L);
    }

    @Test
    void theLedgerOfAnEarlierReleaseIsSearchedForItsLastPurge() {
        channel.write("ours", MARKED);
        channel.purge("ours", "other-key");
        long purged = channel.purge("ours", "marked-key").block() + 1;
        channel.write("ours", set("later", "value"));
        channel.chain.write((open, batch) -> batch.delete(open.of(Table.NOTES), "purge-heights".getBytes(UTF_8)));
        channel.chain.sync();
        channel.close();

        open();

        assertThat(purgedAndErased()).containsExactly(purged, purged);
    }

    @Test
    void thePurgesOfAnEarlierReleaseThatHasRunInBetweenAreFound() {
        long first = channel.purge("ours", "other-key").block() + 1;
        channel.data.erasure().request().join();
        Optional<PurgeHeights> before = channel.chain.use(open -> PurgeHeights.read(open.db()));
        long second = channel.purge("ours", "marked-key").block() + 1;
        channel.chain.write((open, batch) -> {
            before.orElseThrow().put(open, batch);
            batch.put(open.of(Table.NOTES), "purges-counted".getBytes(UTF_8), Keys.number(first));
        });
        channel.write("ours", set("later", "value"));

        channel.pass(Duration.ofHours(1));

        assertThat(purgedAndErased()).containsExactly(second, second);
    }

    @Test
    void aPushThatArrivesAfterTheErasureOfItsKeyIsErasedToo() throws IOException {
        Proposed written = channel.propose(basic().writePrivate("ours", MARKED));
        channel.commit(written);
        long purged = channel.purge("ours", "marked-key").block() + 1;
        channel.data.erasure().request().join();

        channel.push(written.id(), "ours", MARKED.toByteString());

        assertThat(purgedAndErased().get(1)).isLessThan(purged);
        channel.data.erasure().request().join();
        assertThat(files()).doesNotContain("marked");
    }

    @Test
    void aRecentPushThatWritesThePurgedKeyAnewSurvivesOneErasure() {
        channel.pass(Duration.ofMinutes(50));
        Proposed anew = channel.propose(basic().writePrivate("ours", MARKED));
        channel.push(anew.id(), "ours", MARKED.toByteString());
        channel.purge("ours", "marked-key");
        channel.pass(Duration.ofMinutes(11));

        assertThat(erasures()).as("the push still names the key").isZero();
        channel.commit(anew);

        assertThat(channel.read("ours", "marked-key")).startsWith("marked-value");
    }

    @Test
    void anErasureThatIsDueIsDoneAtTheNextStart() throws IOException {
        channel.write("ours", MARKED);
        channel.purge("ours", "marked-key");
        channel.chain.sync();
        channel.close();

        open();

        assertThat(files()).isEqualTo("other-key other-value");
    }

    @Test
    void aPurgeErasesTheKeyFromAWriteSetThatHasJustExpired() throws IOException {
        Height written = channel.write("short", MARKED);
        compact();
        channel.passUntil(written.block() + 4);
        channel.purge("short", "marked-key");

        channel.pass(Duration.ofMinutes(61));

        assertThat(files()).doesNotContain("marked");
    }

    @Test
    void aValueThatAReaderHasKeptInTheLastLevelIsErased() throws IOException {
        channel.write("ours", MARKED);
        try (StateSnapshot reader = channel.store.snapshot()) {
            assertThat(channel.purge("ours", "marked-key").block()).isEqualTo(reader.height());
            compact();
        }
        assertThat(files()).contains("marked-key marked-value");

        channel.pass(Duration.ofMinutes(61));

        assertThat(files()).isEqualTo("other-key other-value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"erasure-ordered", "erasure-begun"})
    void theOrderOfAnEarlierVersionErasesEverything(String order) throws IOException {
        channel.write("ours", MARKED);
        compact();
        channel.purge("ours", "marked-key");
        channel.chain.write((open, batch) -> {
            batch.deleteRange(open.of(Table.NOTES), "erasure/".getBytes(UTF_8), "erasure0".getBytes(UTF_8));
            batch.put(open.of(Table.NOTES), order.getBytes(UTF_8), Keys.number(0));
        });
        channel.chain.sync();
        channel.close();
        open();

        channel.pass(Duration.ofMinutes(61));

        assertThat(files()).isEqualTo("other-key other-value");
        assertThat(channel.chain.<List<byte[]>>use(
                        open -> TableRows.keys(open, Table.NOTES, "erasure".getBytes(UTF_8))))
                .isEmpty();
    }

    @Test
    void anErasureHasNoLimitOnTheNumberOfKeys() throws IOException {
        channel.write("ours", MARKED);
        compact();
        channel.store.write(write -> {
            for (int key = 0; key < 10_001; key++) {
                Erasure.orderForKey(
                        new PrivateBatch(write, new MissingCounts()), space("before ours"), copyFromUtf8("" + key));
            }
        });
        channel.purge("ours", "marked-key");

        channel.pass(Duration.ofMinutes(61));

        assertThat(files()).isEqualTo("other-key other-value");
    }

    /** Moves all private rows into the last level, where RocksDB leaves them alone. */
    private void compact() {
        channel.chain.run(open -> {
            open.flush();
            open.db().compactRange(open.of(Table.PRIVATE_SETS));
            open.db().compactRange(open.of(Table.PRIVATE_KEYS));
        });
    }

    @Test
    void aDayAfterItsExpiryASetIsInNoFile() throws IOException {
        channel.passUntil(channel.write("short", MARKED).block() + 3);
        writeTables();
        channel.passUntil(channel.height());

        channel.pass(Duration.ofHours(24));

        assertThat(files()).isEmpty();
    }
}
