package dev.grapevine.data;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.repair.PartDigest;
import dev.grapevine.data.repair.PartDigest.Part;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The entries of a peer, and how it compares them with those of another. */
class EntryStoreTest {
    private static EntryStore holding(List<Entry> entries) {
        EntryStore store = new EntryStore(DataLimits.defaults(), WriteRules.NONE);
        entries.stream().filter(entry -> store.isNews(entry.claim())).forEach(store::put);
        return store;
    }

    private static List<Entry> said(List<Integer> numbers) {
        // The last bit makes two different entries of one writer, key and version: he contradicts himself.
        return numbers.stream()
                .map(number -> Words.entry(
                        number % 3,
                        number / 3 % 4,
                        Statement.of("map/test", "key" + number / 12 % 2, ByteString.copyFromUtf8("" + number / 24))))
                .toList();
    }

    @Test
    void neitherOrderNorRepetitionNorContradictionChangesWhatIsHeldInTheEnd() {
        forAll(inputs -> {
            List<Integer> numbers = inputs.list(0, 30, () -> inputs.integer(0, 47));
            long seed = inputs.longValue();
            List<Entry> entries = said(numbers);
            List<Entry> others = new ArrayList<>(entries);
            others.addAll(entries.subList(0, entries.size() / 2));
            Collections.shuffle(others, new Random(seed));

            assertThat(names(holding(others))).isEqualTo(names(holding(entries)));
        });
    }

    private static Set<Long> names(EntryStore store) {
        return new TreeSet<>(Arrays.stream(store.names()).boxed().toList());
    }

    @Test
    void digestsDifferInThosePartsInWhichTheNamesDo() {
        forAll(inputs -> {
            Set<Long> common = inputs.set(inputs::longValue);
            Set<Long> more = inputs.set(0, 5, inputs::longValue);
            long seed = inputs.longValue();
            long salt = new Random(seed).nextLong();
            Set<Long> all = new TreeSet<>(common);
            all.addAll(more);
            PartDigest one = PartDigest.of(Part.ALL, salt, array(common));
            PartDigest other = PartDigest.of(Part.ALL, salt, array(all));

            List<Part> expected = Stream.of(all)
                    .flatMap(Set::stream)
                    .filter(name -> !common.contains(name))
                    .map(name -> new Part(name >>> 58 << 58, 6))
                    .distinct()
                    .toList();
            assertThat(one.differing(other)).containsExactlyInAnyOrderElementsOf(expected);
            one.differing(other).forEach(part -> {
                PartDigest finer = PartDigest.of(part, salt, array(common));
                assertThat(finer.differing(PartDigest.of(part, salt, array(all))))
                        .isNotEmpty();
            });
        });
    }

    private static long[] array(Set<Long> names) {
        return names.stream().mapToLong(Long::longValue).toArray();
    }

    @Test
    void aWriterHasAShareAndTheOthersHaveTheirs() {
        DataLimits limits = new DataLimits(
                256, 1_000, 5, 10_000, 2, 10_000, 100, DataLimits.defaults().lifetime());
        EntryStore store = new EntryStore(limits, WriteRules.NONE);
        store.put(Words.entry(0, 1, Statement.of("map/test", "a", ByteString.EMPTY)));
        store.put(Words.entry(0, 2, Statement.of("map/test", "b", ByteString.EMPTY)));

        Entry third = Words.entry(0, 3, Statement.of("map/test", "c", ByteString.EMPTY));
        Entry changed = Words.entry(0, 3, Statement.of("map/test", "a", ByteString.EMPTY));
        Entry others = Words.entry(1, 3, Statement.of("map/test", "c", ByteString.EMPTY));

        assertThat(store.lackOfRoom(third.claim(), 1))
                .get()
                .satisfies(why -> assertThat(why.reason()).isEqualTo("writer-share-full"));
        assertThat(store.lackOfRoom(third.claim(), 2)).isEmpty();
        assertThat(store.lackOfRoom(changed.claim(), 1)).isEmpty();
        assertThat(store.lackOfRoom(others.claim(), 1)).isEmpty();
    }

    @Test
    void ofWhoWritesTooMuchAllKeepTheSame() {
        forAll(100, inputs -> {
            long seed = inputs.longValue();
            DataLimits limits = new DataLimits(
                    256,
                    1_000,
                    100,
                    100_000,
                    4,
                    100_000,
                    100,
                    DataLimits.defaults().lifetime());
            List<Entry> entries = new ArrayList<>(IntStream.range(0, 20)
                    .mapToObj(number -> Words.entry(0, 1, Statement.of("map/test", "key" + number, ByteString.EMPTY)))
                    .toList());
            EntryStore one = keeping(entries, limits);
            Collections.shuffle(entries, new Random(seed));

            assertThat(names(keeping(entries, limits))).isEqualTo(names(one)).hasSize(8);
        });
    }

    private static EntryStore keeping(List<Entry> entries, DataLimits limits) {
        EntryStore store = new EntryStore(limits, WriteRules.NONE);
        for (Entry entry : entries) {
            if (store.lackOfRoom(entry.claim(), 2).isEmpty()
                    || store.makeRoom(entry).isPresent()) {
                store.put(entry);
            }
        }
        return store;
    }
}
