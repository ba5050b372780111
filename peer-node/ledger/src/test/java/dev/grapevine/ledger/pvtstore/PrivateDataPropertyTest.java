package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.purging;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.DatabaseCopy;
import dev.grapevine.ledger.state.Height;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds the ledger against a simple model, over random writes, deletions, purges, expiries, pushes, late sets and kills. The system property
 * {@code privdata.seeds} says how many histories are tried.
 */
@Tag("full")
class PrivateDataPropertyTest {
    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final List<String> COLLECTIONS = List.of("ours", "short", "theirs");
    private static final int STEPS = 50;

    @Test
    void theLedgerKeepsGivesAndLacksWhatTheModelSays(@TempDir Path folder) throws Exception {
        for (long seed = 0; seed < Long.getLong("privdata.seeds", 4); seed++) {
            Path own = Files.createDirectory(folder.resolve("seed" + seed));
            new History(seed, own).run();
            ChannelFolders.delete(own);
        }
    }

    /** A set as it was written, with the keys that no purge has taken. */
    private static final class ModelSet {
        String collection = "";
        Proposed transaction;
        KVRWSet whole;
        Height place;
        final Map<String, String> writes = new TreeMap<>();
        final Set<String> purges = new HashSet<>();
        boolean here;

        KVRWSet rest() {
            return set(writes.entrySet().stream()
                    .flatMap(write -> Stream.of(write.getKey(), write.getValue()))
                    .toArray(String[]::new));
        }
    }

    private static final class History {
        private final long seed;
        private final Path folder;
        private final SplittableRandom random;
        private final List<ModelSet> sets = new ArrayList<>();
        /** The set that wrote each key last. */
        private final Map<List<String>, ModelSet> state = new HashMap<>();

        private PrivateDataChannel channel;
        private boolean admitted;

        History(long seed, Path folder) {
            this.seed = seed;
            this.folder = folder;
            this.random = new SplittableRandom(seed);
            this.channel = new PrivateDataChannel(folder, 1000);
        }

        void run() throws Exception {
            try {
                for (int step = 1; step <= STEPS; step++) {
                    switch (random.nextInt(20)) {
                        case 0 -> kill(step);
                        case 1 -> admit();
                        case 2, 3, 4, 5, 6, 7, 8 -> arrive();
                        default -> commit();
                    }
                    compare("seed " + seed + ", step " + step);
                }
            } finally {
                channel.close();
            }
        }

        private boolean isOurs(ModelSet set) {
            return admitted || !set.collection.equals("theirs");
        }

        private boolean isLive(ModelSet set) {
            return !set.collection.equals("short") || channel.height() <= set.place.block() + 4;
        }

        private ModelSet draft() {
            ModelSet set = new ModelSet();
            set.collection = COLLECTIONS.get(random.nextInt(COLLECTIONS.size()));
            for (int index = random.nextInt(3); index >= 0; index--) {
                set.writes.put(
                        KEYS.get(random.nextInt(KEYS.size())), random.nextInt(4) == 0 ? "" : "v" + random.nextLong());
            }
            set.writes.keySet().stream()
                    .filter(key -> set.writes.get(key).isEmpty() && random.nextBoolean())
                    .forEach(set.purges::add);
            set.whole = set.rest();
            set.transaction = channel.propose(purging(set.collection, set.whole, set.purges.toArray(String[]::new)));
            set.here = random.nextBoolean()
                    && channel.push(set.transaction.id(), set.collection, set.whole.toByteString())
                            .isAccepted();
            return set;
        }

        private void commit() {
            List<ModelSet> block =
                    Stream.generate(this::draft).limit(random.nextInt(1, 4)).toList();
            Height place = channel.commit(
                    block.stream().map(set -> set.transaction.envelope()).toArray(Envelope[]::new));
            for (ModelSet set : block) {
                set.place = place;
                place = place.next();
                sets.add(set);
                set.writes.keySet().forEach(key -> state.put(List.of(set.collection, key), set));
                sets.stream()
                        .filter(other -> other.collection.equals(set.collection))
                        .forEach(other -> other.writes.keySet().removeAll(set.purges));
            }
        }

        /** Some set comes late: pushed, or from a peer that has seen all purges or none. */
        private void arrive() {
            if (sets.isEmpty()) {
                return;
            }
            ModelSet set = sets.get(sets.size() - 1 - random.nextInt(Math.min(sets.size(), 10)));
            if (random.nextBoolean()) {
                channel.push(set.transaction.id(), set.collection, set.whole.toByteString());
            } else {
                channel.offer(set.collection, set.place, random.nextBoolean() ? set.whole : set.rest());
            }
            set.here |= isOurs(set);
        }

        private void admit() {
            channel.define(
                    collection("ours", ORG1, ORG2),
                    collection("theirs", ORG1, ORG2),
                    collection("short", ORG1, ORG2).setBlockToLive(3));
            admitted = true;
        }

        /** Goes on with the files as they are at this moment, as after a kill. */
        private void kill(int step) throws IOException {
            Path copy = Files.createDirectory(folder.resolve("life" + step)).resolve("chain");
            channel.chain.sync();
            channel.chain.copyTo(copy);
            channel.close();
            DatabaseCopy.complete(copy);
            channel = new PrivateDataChannel(copy.getParent(), 1000).skipping(step * 200);
        }

        private void compare(String moment) throws Exception {
            List<Height> missing = new ArrayList<>();
            for (ModelSet set : sets) {
                boolean wanted = isOurs(set) && isLive(set);
                boolean stored = wanted && (set.here || set.writes.isEmpty());
                assertThat(channel.given(set.collection, set.place))
                        .as("%s, set %s", moment, set.place)
                        .isEqualTo(stored ? Optional.of(set.rest()) : Optional.empty());
                if (wanted && !stored) {
                    missing.add(0, set.place);
                }
            }
            assertThat(channel.missing()).as(moment).isEqualTo(missing);
            state.forEach((key, set) -> {
                String value = set.here && isLive(set) ? set.writes.getOrDefault(key.get(1), "") : "";
                assertThat(channel.read(key.get(0), key.get(1)))
                        .as("%s, key %s", moment, key)
                        .isEqualTo(value.isEmpty() ? "" : value + "@" + set.place);
            });
        }
    }
}
