package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.DataNetwork.Peer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member reports that it has caught up only when it has the writes that were made before its start. */
class CatchUpTest {
    private static void forEachJob(DataNetwork network, int count, Consumer<String> change) {
        IntStream.range(0, count).mapToObj(number -> "job" + number).forEach(change);
        network.run(Duration.ofSeconds(30 + count / 100));
    }

    /** Returns a member that was away while the first jobs were deleted. */
    private static Peer returning(DataNetwork network, int jobs, int deleted) {
        Peer writer = network.peers.get(0);
        Peer absent = network.peers.get(1);
        forEachJob(network, jobs, job -> writer.put(job, "x"));
        network.remove(absent);
        forEachJob(network, deleted, writer::delete);
        return network.crash(absent);
    }

    private static CompletableFuture<Integer> keysWhenComplete(Peer peer) {
        CompletableFuture<Integer> keys = new CompletableFuture<>();
        peer.data.whenComplete(Scope.EVERYBODY, () -> keys.complete(peer.map().size()));
        return keys;
    }

    @Test
    @Tag("full")
    void aComparisonOfOnePartOfALargeScopeIsNotEnough() {
        DataNetwork network = new DataNetwork(1, 2);
        CompletableFuture<Integer> keys = keysWhenComplete(returning(network, 9_500, 100));
        network.run(Duration.ofSeconds(8));
        assertThat(keys).isCompletedWithValue(9_400);
    }

    @Test
    void entriesThatDoNotFitIntoOneResponseAreAwaited() {
        DataNetwork network = new DataNetwork(1, 3);
        Peer writer = network.peers.get(0);
        forEachJob(network, 100, job -> writer.put(job, "x".repeat(60_000)));
        CompletableFuture<Integer> keys = keysWhenComplete(network.add("fresh"));
        writeUntil(network, writer, keys);
        assertThat(keys).isCompletedWithValue(100);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void lostTombstonesAreAwaitedAndABusyKeyIsNot(long seed) {
        DataNetwork network = new DataNetwork(seed, 3);
        Peer writer = network.peers.get(0);
        CompletableFuture<Integer> keys = keysWhenComplete(returning(network, 20, 17));
        network.loss = 0.2;
        network.jitter = Duration.ofMillis(100);
        writeUntil(network, writer, keys);
        assertThat(keys).isCompletedWithValue(3);
    }

    private static void writeUntil(DataNetwork network, Peer writer, CompletableFuture<?> done) {
        for (int step = 0; step < 1_500 && !done.isDone(); step++) {
            writer.put("job19", "step " + step);
            network.run(Duration.ofMillis(20));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void membersThatStartTogetherDoNotRelyOnEachOther(long seed) {
        DataNetwork network = new DataNetwork(seed, 1);
        forEachJob(network, 5, job -> network.peers.get(0).put(job, "x"));
        List<CompletableFuture<Integer>> keys = IntStream.range(0, 3)
                .mapToObj(number -> keysWhenComplete(network.add("fresh" + number)))
                .toList();
        network.run(Duration.ofSeconds(2));
        assertThat(keys).allSatisfy(each -> assertThat(each).isCompletedWithValue(5));
    }

    @Test
    void aSilentNeighbourDelaysTheEndOnlyForAWhile() {
        DataNetwork network = new DataNetwork(1, 3);
        network.peers.get(0).silent = true;
        CompletableFuture<Integer> keys = keysWhenComplete(network.peers.get(1));
        network.run(Duration.ofSeconds(20));
        assertThat(keys).isCompleted();
    }
}
