package dev.grapevine.data;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Inputs;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three peers write and listen to each other now and then. The model keeps every word for ever; a peer keeps only the last word of each. What sets
 * with version vectors say is for {@link SetRuleTest}.
 */
class ReadingTest {
    private static final int PEERS = 3;
    private static final int KEYS = 2;

    /** @param other whom the peer listens to; itself: it writes */
    record Step(int peer, int other, int key, boolean adds) {}

    /**
     * @param changes how often the writer knew the key to have changed, this time included
     * @param removes whether the key was there before, and is not any more
     */
    record Word(int writer, int number, int key, boolean adds, long changes, boolean removes) {}

    private static List<Step> steps(Inputs inputs) {
        return inputs.list(
                0,
                30,
                () -> new Step(
                        inputs.integer(0, PEERS - 1),
                        inputs.integer(0, PEERS - 1),
                        inputs.integer(0, KEYS - 1),
                        inputs.bool()));
    }

    private static <T> List<T> forEachPeer(Supplier<T> make) {
        return Stream.generate(make).limit(PEERS).toList();
    }

    @Test
    void eachReadingSaysWhatTheModelSays() {
        forAll(200, inputs -> {
            List<Step> steps = steps(inputs);
            List<EntryStore> stores = forEachPeer(() -> new EntryStore(DataLimits.defaults(), WriteRules.NONE));
            List<Set<Word>> heard = forEachPeer(HashSet::new);
            for (int number = 1; number <= steps.size(); number++) {
                Step step = steps.get(number - 1);
                if (step.peer == step.other) {
                    write(step, number, stores.get(step.peer));
                    heard.get(step.peer).add(word(step, number, heard.get(step.peer)));
                } else {
                    EntryStore other = stores.get(step.other);
                    for (long name : other.names()) {
                        take(stores.get(step.peer), other.find(name));
                    }
                    heard.get(step.peer).addAll(heard.get(step.other));
                }
                for (int peer = 0; peer < PEERS; peer++) {
                    compare(stores.get(peer), heard.get(peer));
                }
            }
        });
    }

    private static void take(EntryStore store, Entry entry) {
        if (store.isNews(entry.claim())) {
            store.put(entry);
        }
    }

    private static String name(int key) {
        return "key" + key;
    }

    private static ByteString value(int number) {
        return ByteString.copyFromUtf8("value" + number);
    }

    private static void write(Step step, int number, EntryStore store) {
        String key = name(step.key);
        for (String collection : List.of("map/test", "own/test")) {
            Statement said =
                    step.adds ? Statement.of(collection, key, value(number)) : Statement.deletion(collection, key);
            take(store, Words.entry(step.peer, number, said));
        }
        take(
                store,
                Words.entry(
                        step.peer,
                        number,
                        CounterShares.addition(store, "counter/test", "run" + step.peer, number, Words.NOW)));
        for (SetRule rule : List.of(SetRule.GROWING, SetRule.ONCE, SetRule.MOST_CHANGES)) {
            String collection = "set/" + rule;
            try {
                Statement said = rule.word(step.adds, collection, key, store.get(collection, key));
                take(store, Words.entry(step.peer, number, said));
            } catch (IllegalArgumentException forbidden) {
                assertThat(rule).isNotEqualTo(SetRule.MOST_CHANGES);
            }
        }
    }

    private static Word word(Step step, int number, Set<Word> heard) {
        long before = changes(heard, step.key);
        long changes = before % 2 == 1 == step.adds ? before : before + 1;
        return new Word(step.peer, number, step.key, step.adds, changes, !step.adds && isThereOnce(heard, step.key));
    }

    private static long changes(Set<Word> heard, int key) {
        return of(heard, key).mapToLong(Word::changes).max().orElse(0);
    }

    private static boolean isThereOnce(Set<Word> heard, int key) {
        return of(heard, key).anyMatch(Word::adds) && of(heard, key).noneMatch(Word::removes);
    }

    private static Stream<Word> of(Set<Word> heard, int key) {
        return heard.stream().filter(word -> word.key == key);
    }

    private static Optional<ByteString> last(Stream<Word> words) {
        return words.max(Comparator.comparingInt(Word::number))
                .filter(Word::adds)
                .map(word -> value(word.number));
    }

    private static void compare(EntryStore store, Set<Word> heard) {
        for (int each = 0; each < KEYS; each++) {
            int key = each;
            String name = name(key);
            assertThat(Reading.latest(store.get("map/test", name), Words.NOW)).isEqualTo(last(of(heard, key)));
            for (int peer = 0; peer < PEERS; peer++) {
                int writer = peer;
                assertThat(store.get("own/test", name)
                                .of(Words.writer(writer).pkiId())
                                .flatMap(entry -> entry.value(Words.NOW)))
                        .isEqualTo(last(of(heard, key).filter(word -> word.writer == writer)));
            }
            assertThat(isIn(SetRule.GROWING, store, name))
                    .isEqualTo(of(heard, key).anyMatch(Word::adds));
            assertThat(isIn(SetRule.ONCE, store, name)).isEqualTo(isThereOnce(heard, key));
            assertThat(isIn(SetRule.MOST_CHANGES, store, name)).isEqualTo(changes(heard, key) % 2 == 1);
        }
        assertThat(CounterShares.total(store, "counter/test", Words.NOW))
                .isEqualTo(heard.stream().mapToLong(Word::number).sum());
    }

    private static boolean isIn(SetRule rule, EntryStore store, String element) {
        return rule.contains(store.get("set/" + rule, element), Words.NOW);
    }
}
