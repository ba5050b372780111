package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.EMPTY;
import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.IndexedChannel.OURS;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The primary index of a collection has copies of its entries, and a range over them gives what the values and the state give. */
class OrderedPrivateKeysTest {
    private static final String LARGE = "v".repeat(2_000);

    @TempDir
    Path folder;

    private IndexedChannel peer;
    private PrivateDataChannel channel;

    @BeforeEach
    void open() {
        peer = new IndexedChannel(folder);
        channel = peer.channel;
    }

    @AfterEach
    void close() {
        peer.close();
    }

    private List<KeyedEntry> range(Space collection) {
        try (LedgerMoment moment = peer.moment();
                KeyCursor keys = moment.scanPrivate(collection, EMPTY, EMPTY)) {
            return keys.take(Integer.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    private List<KeyedEntry> withoutIndex(Space collection) {
        try (StateSnapshot snapshot = channel.store.snapshot();
                KeyCursor keys = channel.data.values(snapshot).scan(collection, EMPTY, EMPTY)) {
            return keys.take(Integer.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    private List<String> texts() {
        return range(OURS).stream()
                .map(found -> found.key().toStringUtf8() + "="
                        + found.entry().value().toStringUtf8() + "@"
                        + found.entry().version())
                .toList();
    }

    private void order(Space collection) {
        List<KeyedEntry> unused = range(collection);
        peer.build();
    }

    private void acceptLoss() {
        var unused = channel.data.remedies().acceptLoss(Optional.empty());
    }

    /** Deletes rows behind the index's back, so that a read which needs them shows. */
    private void hide(Table table, String... keys) {
        channel.chain.write((open, batch) -> {
            for (String key : keys) {
                batch.delete(open.of(table), StateKeys.entry(OURS, Sha256.of(copyFromUtf8(key))));
            }
        });
    }

    @Test
    void aRangeLooksUpNoHashesAndOnlyLargeValues() {
        Height built = channel.write("ours", set("a", "1", "b", LARGE, "c", LARGE));
        order(OURS);
        Height maintained = channel.write("ours", set("d", "4"));

        hide(Table.STATE, "a", "b", "c", "d");
        hide(Table.PRIVATE_KEYS, "a", "c", "d");

        assertThat(texts()).containsExactly("a=1@" + built, "b=" + LARGE + "@" + built, "d=4@" + maintained);
    }

    @Test
    void aFormerValueIsNotServedWhileTheCurrentOneIsLost() {
        Height first = channel.write("ours", set("a", "1", "b", "2", "c", LARGE));
        order(OURS);
        KVRWSet late = set("a", "new", "b", "2", "c", "small");

        Height second = channel.writeWithout("ours", late);
        acceptLoss();
        assertThat(first).isNotEqualTo(second);
        assertThat(texts()).containsExactly("b=2@" + second);

        channel.offer("ours", second, late);
        assertThat(texts()).containsExactly("a=new@" + second, "b=2@" + second, "c=small@" + second);
    }

    @Test
    void aBuildCopiesEveryCurrentValueAmongMissingAndOutdatedOnes() {
        KVRWSet.Builder stored = KVRWSet.newBuilder();
        KVRWSet.Builder lost = KVRWSet.newBuilder();
        for (int number = 0; number < 3_000; number++) {
            stored.mergeFrom(set("k" + number, "1"));
            lost.mergeFrom(number % 3 == 0 ? set("k" + number, "2") : set("only a hash " + number, "2"));
        }
        channel.write("ours", stored.build());
        channel.writeWithout("ours", lost.build());
        acceptLoss();
        List<KeyedEntry> expected = withoutIndex(OURS);

        order(OURS);
        hide(
                Table.STATE,
                expected.stream().map(found -> found.key().toStringUtf8()).toArray(String[]::new));

        assertThat(range(OURS)).hasSize(2_000).isEqualTo(expected);
    }

    @Test
    void aChangeOfMetadataReachesTheCopy() {
        channel.write("ours", set("a", "1", "b", "2"));
        order(OURS);

        describe("a", "small");
        Height last = describe("b", LARGE);

        assertThat(range(OURS))
                .isEqualTo(withoutIndex(OURS))
                .noneMatch(found -> found.entry().metadata().isEmpty());
        assertThat(texts()).hasSize(2).endsWith("b=2@" + last);
    }

    private Height describe(String key, String text) {
        ChaincodeChanges changes = PrivateDataChannel.renewing("ours", key);
        changes.hashes("ours")
                .getMetadataWritesBuilder(0)
                .addEntries(KVMetadataEntry.newBuilder().setName("note").setValue(copyFromUtf8(text)));
        return channel.commit(channel.propose(changes));
    }

    @Test
    void theValuesOfBlocksThatARollbackHasRemovedAreNotServed() {
        Height kept = channel.write("ours", set("a", "1"));
        order(OURS);
        Height removed = channel.write("ours", set("b", "2"));

        channel.rollBack(removed.block());

        assertThat(texts()).containsExactly("a=1@" + kept);
        peer.build();
        hide(Table.STATE, "a");
        assertThat(texts()).containsExactly("a=1@" + kept);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasureRemovesTheCopiesOfAPurgedValue(boolean isRebuilt) throws IOException {
        order(OURS);
        for (String value : List.of("marked early value", "marked last value")) {
            channel.write("ours", set("marked-key", value, "other", "1"));
            channel.chain.run(RocksTables::flush);
        }
        if (isRebuilt) {
            channel.rebuild(channel.blocks.size());
            channel.skipping(100);
        }

        channel.purge("ours", "marked-key");
        assertThat(texts()).hasSize(1);
        channel.pass(Duration.ofMinutes(61));

        channel.chain.sync();
        assertThat(DatabaseFiles.read(folder).entrySet())
                .filteredOn(file -> file.getValue().contains("marked"))
                .map(file -> file.getKey().toString())
                .isEmpty();
    }

    @Test
    void theIndexOfFormat13IsKeptCleanUntilTheNextRangeReplacesIt() {
        Height place = channel.write("ours", set("a", "1", "b", "2"));
        ByteString one = ByteString.fromHex("01");
        byte[] id =
                one.concat(Sha256.of(OURS.qualifiedName(), one).substring(0, 8)).toByteArray();
        channel.chain.write((open, batch) -> {
            batch.put(
                    open.of(Table.NOTES),
                    Bytes.concat("index-maintained/".getBytes(UTF_8), id),
                    "\0\0\0\5basic\0\0\0\4ours\0\0\0\0".getBytes(UTF_8));
            for (String key : List.of("a", "b")) {
                batch.put(open.of(Table.PRIVATE_INDEXES), Bytes.concat(id, key.getBytes(UTF_8)), Ints.toByteArray(1));
            }
        });
        channel.chain.sync();
        close();
        open();

        channel.skipping(10).purge("ours", "b");
        assertThat(rowsOf(id)).hasSize(1);
        order(OURS);

        assertThat(rowsOf(id)).isEmpty();
        hide(Table.STATE, "a");
        assertThat(texts()).containsExactly("a=1@" + place);
    }

    private List<byte[]> rowsOf(byte[] index) {
        return channel.chain.use(open -> TableRows.keys(open, Table.PRIVATE_INDEXES, index));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRangeIsTheSameWithoutTheIndexWhateverHasHappened(long seed) {
        Random random = new Random(seed);
        Queue<Runnable> arrivals = new ArrayDeque<>();
        for (int step = 0; step < 60; step++) {
            String collection = random.nextBoolean() ? "ours" : "short";
            String key = "k" + random.nextInt(4);
            KVRWSet set = set(key, List.of("", "1", "2", LARGE).get(random.nextInt(4)), "l" + random.nextInt(3), "1");
            switch (random.nextInt(10)) {
                case 0, 1 -> {
                    Height place = channel.writeWithout(collection, set);
                    arrivals.add(() -> channel.offer(collection, place, set));
                }
                case 2 -> Optional.ofNullable(arrivals.poll()).ifPresent(Runnable::run);
                case 3 -> channel.purge(collection, key);
                case 4 -> channel.renew(collection, key);
                case 5 -> channel.renewWithout(collection, key);
                default -> channel.write(collection, set);
            }
            if (step == 30) {
                channel.rollBack(channel.height() - random.nextInt(4));
                arrivals.clear();
            }
            // Without this, both ranges would be refused while a value is missing.
            channel.pass(Duration.ofMinutes(2));
            acceptLoss();
            for (Space space : List.of(OURS, space("short"))) {
                assertThat(range(space)).as("%s at step %d", space, step).isEqualTo(withoutIndex(space));
            }
            peer.build();
        }
    }
}
