package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.IndexedChannel.OURS;
import static dev.grapevine.ledger.pvtstore.IndexedChannel.PUBLIC;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.query.QueryException;
import dev.grapevine.ledger.query.RandomQueries;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.admin.AcceptLossResult;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever is written, purged, delivered late, rebuilt or broken off, a query over the stored indexes gives the pages and bookmarks of a full scan
 * over a model. {@code -Dindex.seeds=N} runs more seeds.
 */
@Tag("slow")
@Tag("full")
class IndexPropertyTest {
    private static final int STEPS = 60;

    private final Map<Space, Map<String, String>> model = Map.of(PUBLIC, new HashMap<>(), OURS, new HashMap<>());

    @TempDir
    Path folder;

    private IndexedChannel peer;
    private RandomQueries inputs;
    private boolean restarted;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("index.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void indexedQueriesAgreeWithAFullScan(long seed) {
        Random random = new Random(seed);
        inputs = new RandomQueries(seed);
        peer = new IndexedChannel(folder);
        try {
            for (int step = 0; step < STEPS; step++) {
                change(random, step);
                for (int round = 0; round < 4; round++) {
                    compare(random.nextBoolean() ? PUBLIC : OURS, inputs.query(), 5 + random.nextInt(40));
                }
            }
        } finally {
            peer.close();
        }
    }

    private void change(Random random, int step) {
        switch (random.nextInt(14)) {
            case 0, 1 -> peer.declare(RandomQueries.INDEXES.get(random.nextInt(RandomQueries.INDEXES.size())));
            case 2 -> peer.declare("{'index':{'fields':['a','e']},'ddoc':'a','name':'a'}");
            case 3, 4 -> peer.build();
            case 5 -> die(random.nextInt(6), step);
            case 6 -> purge();
            case 7 -> writeLate(random);
            case 8 -> rebuild();
            case 9, 10 -> peer.channel.write("ours", set(writes(OURS, random)));
            default -> writePublic(random);
        }
    }

    /** Pairs of keys and values, which the model takes too. An empty value deletes. */
    private String[] writes(Space space, Random random) {
        return Stream.generate(inputs::key)
                .limit(20)
                .distinct()
                .flatMap(key -> {
                    String value =
                            random.nextInt(5) == 0 ? "" : inputs.document().replace('\'', '"');
                    model.get(space).compute(key, (same, before) -> value.isEmpty() ? null : value);
                    return Stream.of(key, value);
                })
                .toArray(String[]::new);
    }

    private void writePublic(Random random) {
        ChaincodeChanges changes = basic();
        changes.keys().addAllWrites(set(writes(PUBLIC, random)).getWritesList());
        peer.channel.commit(peer.channel.propose(changes));
    }

    private void purge() {
        model.get(OURS).keySet().stream().findFirst().ifPresent(key -> {
            peer.channel.purge("ours", key);
            model.get(OURS).remove(key);
        });
    }

    /** Once the loss of a write set is accepted, its keys are absent, although the index has entries for their old values. */
    private void writeLate(Random random) {
        KVRWSet late = set(writes(OURS, random));
        Height place = peer.channel.writeWithout("ours", late);
        Map<String, String> complete = Map.copyOf(model.get(OURS));
        AcceptLossResult unused = peer.channel.data.remedies().acceptLoss(Optional.empty());
        late.getWritesList()
                .forEach(write -> model.get(OURS)
                        .computeIfPresent(
                                write.getKey(),
                                (key, value) -> peer.channel.read("ours", key).isEmpty() ? null : value));
        compare(OURS, inputs.query(), 50);
        peer.channel.offer("ours", place, late);
        model.get(OURS).putAll(complete);
    }

    private void die(int writes, int step) {
        peer.buildFor(writes);
        peer.close();
        peer = new IndexedChannel(folder);
        peer.channel.skipping(STEPS * 5 + step * STEPS);
        restarted = true;
    }

    /** Only the first life has all blocks at hand. */
    private void rebuild() {
        if (!restarted) {
            peer.channel.rebuild(peer.channel.blocks.size());
            peer.channel.skipping(STEPS * 4);
            restarted = true;
        }
    }

    private void compare(Space space, String query, int pageSize) {
        Documents expected =
                new MemoryDocuments(model.get(space), peer.indexes.catalog().in(space));

        assertThat(peer.<List<String>>read(space, stored -> outcome(stored, query, pageSize)))
                .as("%s in %s", query, space)
                .isEqualTo(outcome(expected, query, pageSize));
    }

    private static List<String> outcome(Documents documents, String query, int pageSize) {
        try {
            return MemoryDocuments.pages(documents, query, pageSize);
        } catch (QueryException e) {
            return List.of(e.reason());
        }
    }
}
