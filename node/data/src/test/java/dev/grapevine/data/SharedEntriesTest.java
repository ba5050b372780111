package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.extension.Extension.ContentCase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole networks in virtual time. */
@Tag("slow")
@Tag("full")
class SharedEntriesTest {
    private static final Duration SOON = Duration.ofMillis(60);

    @Test
    void anEntryReachesFiftyPeersInSixtyMillisecondsAndEachOnce() {
        DataNetwork network = new DataNetwork(1, 50);

        network.peers.get(7).put("billing", "10.0.0.1:80");
        network.run(SOON);

        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.map()).containsEntry("billing", "10.0.0.1:80"));
        assertThat(network.entriesReceived.values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .isEqualTo(49);
    }

    @Test
    void anEntryCrossesToAnotherDataCentreOnce() {
        DataNetwork network = new DataNetwork(14, 30);
        for (int place = 0; place < 30; place++) {
            network.peers.get(place).zone = "zone" + place % 3;
        }

        network.peers.get(7).put("billing", "10.0.0.1:80");
        network.run(SOON);

        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.map()).containsKey("billing"));
        assertThat(network.crossings).isEqualTo(2);
    }

    @Test
    void whoIsLeftOutBecauseAPeerHasDiedAsksForWhatOthersName() {
        DataNetwork network = new DataNetwork(2, 50);
        network.peers.stream().skip(10).limit(5).forEach(peer -> peer.silent = true);

        network.peers.get(7).put("billing", "10.0.0.1:80");
        network.run(SOON);

        assertThat(living(network)).allSatisfy(peer -> assertThat(peer.map()).containsKey("billing"));
    }

    private static List<Peer> living(DataNetwork network) {
        return network.peers.stream().filter(peer -> !peer.silent).toList();
    }

    @Test
    void aNewcomerGetsAllThatIsThere() {
        DataNetwork network = new DataNetwork(3, 3);
        for (int number = 0; number < 1_000; number++) {
            network.peers.get(number % 3).put("key" + number, "value");
            network.run(Duration.ofMillis(20));
        }

        Peer late = network.add("late");
        network.run(Duration.ofSeconds(3));

        assertThat(late.map()).hasSize(1_000).isEqualTo(network.peers.get(0).map());
    }

    @Test
    void twoThatWereApartFindTheOneEntryThatDiffersWithLittleTraffic() {
        DataNetwork network = new DataNetwork(4, 2);
        for (int number = 0; number < 10_000; number++) {
            network.peers.get(number % 2).put("key" + number, "value");
            network.run(Duration.ofMillis(20));
        }
        network.run(Duration.ofMinutes(2));
        network.divide(network.peers::indexOf);
        network.peers.get(0).put("one", "more");
        network.run(Duration.ofMinutes(2));
        network.bytes = 0;

        network.heal();
        network.run(Duration.ofSeconds(3));

        assertThat(network.peers.get(1).map()).containsEntry("one", "more");
        assertThat(network.bytes).isLessThan(10_000);
    }

    @Test
    void aQuietNetworkHardlySaysAnything() {
        DataNetwork network = new DataNetwork(5, 10);
        network.peers.get(0).put("billing", "10.0.0.1:80");
        network.run(Duration.ofMinutes(5));
        network.messages.clear();
        network.bytes = 0;

        network.run(Duration.ofMinutes(10));

        assertThat(network.messages).containsOnlyKeys(ContentCase.DATA_DIGEST);
        assertThat(network.bytes / 10 / 600).as("bytes a second and peer").isLessThan(30);
    }

    @Test
    void manyWritesCostLittleMoreThanBringingThemToEachPeer() {
        DataNetwork network = new DataNetwork(15, 16);
        network.run(Duration.ofSeconds(10));
        network.messages.clear();
        int writes = 2_000;
        for (int number = 0; number < writes; number++) {
            network.peers.get(number % 16).put("key" + number, "value");
            network.run(Duration.ofMillis(10));
        }
        long messages =
                network.messages.values().stream().mapToLong(Long::longValue).sum();

        assertThat(messages / writes).as("messages for each write").isLessThanOrEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void allEndWithTheSameWhateverIsLostRepeatedReorderedOrCutOff(long seed) {
        DataNetwork network = new DataNetwork(seed, 12);
        network.loss = 0.2;
        network.repetition = 0.2;
        network.jitter = Duration.ofMillis(200);
        var random = network.time.newRandom();
        for (int step = 0; step < 300; step++) {
            Peer writer = network.peers.get(random.nextInt(12));
            String key = "key" + random.nextInt(20);
            if (random.nextInt(3) == 0) {
                writer.delete(key);
            } else {
                writer.put(key, "value" + step);
            }
            if (step % 100 == 30) {
                network.divide(peer -> network.peers.indexOf(peer) % 3);
            } else if (step % 100 == 70) {
                network.heal();
            }
            network.run(Duration.ofMillis(random.nextInt(500)));
        }

        network.heal();
        network.run(Duration.ofMinutes(1));

        Map<String, String> expected = network.peers.get(0).map();
        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.map()).isEqualTo(expected));
        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.refused).isEmpty());
    }

    @Test
    void aDeletedKeyDoesNotComeBackWithAPeerThatWasAway() {
        Duration lifetime = Duration.ofHours(1);
        DataNetwork network = new DataNetwork(6, 4, DataLimits.defaults().withLifetime(lifetime));
        Peer away = network.peers.get(0);
        away.put("billing", "10.0.0.1:80");
        network.run(Duration.ofMinutes(1));
        network.divide(peer -> peer == away ? 1 : 0);
        network.peers.get(1).delete("billing");

        network.run(lifetime.minusMinutes(2));
        assertThat(away.map()).containsKey("billing");
        network.heal();
        network.run(lifetime.multipliedBy(3));

        assertThat(network.peers).allSatisfy(peer -> {
            assertThat(peer.map()).isEmpty();
            assertThat(peer.store().lasting()).isEmpty();
        });
    }

    @Test
    void aNetworkThatIsStartedAnewHasItsDataButNoEvents() {
        DataNetwork network = new DataNetwork(8, 3);
        network.peers.get(0).put("billing", "10.0.0.1:80");
        network.peers
                .get(0)
                .write(Statement.of("event/deploy", "1", ByteString.EMPTY).withTimeToLive(Duration.ofHours(1)));
        network.run(Duration.ofSeconds(1));

        network.restart();
        network.run(Duration.ofSeconds(1));

        assertThat(network.peers).hasSize(3).allSatisfy(peer -> {
            assertThat(peer.map()).containsEntry("billing", "10.0.0.1:80");
            assertThat(peer.store().all("event/deploy")).isEmpty();
        });
    }

    @Test
    void aSaveThatFailsIsRepeatedWithoutAnotherChange() {
        DataNetwork network = new DataNetwork(8, 1);
        Peer peer = network.peers.get(0);
        network.run(Duration.ofSeconds(1));
        peer.diskFull = true;
        peer.put("billing", "10.0.0.1:80");
        network.run(Duration.ofMinutes(1));

        peer.diskFull = false;
        network.run(Duration.ofMinutes(1));
        Peer again = network.crash(peer);
        network.run(Duration.ofSeconds(1));

        assertThat(again.map()).containsEntry("billing", "10.0.0.1:80");
    }

    @Test
    void aPeerThatStopsWhileItSavesAlsoSavesWhatCameMeanwhile() {
        DataNetwork network = new DataNetwork(8, 1);
        Peer peer = network.peers.get(0);
        network.run(Duration.ofSeconds(1));
        peer.put("billing", "10.0.0.1:80");
        peer.node.setWorkDuration(Duration.ofSeconds(30));
        network.run(Duration.ofSeconds(25));
        peer.node.setWorkDuration(Duration.ZERO);
        peer.put("billing", "10.0.0.2:80");

        peer.node.execute(peer.data::stop);
        network.run(Duration.ofSeconds(25));
        Peer again = network.crash(peer);
        network.run(Duration.ofSeconds(1));

        assertThat(again.map()).containsEntry("billing", "10.0.0.2:80");
    }

    @Test
    void allAddToACounterAtOnceAndAllSeeTheSum() {
        DataNetwork network = new DataNetwork(9, 5);
        network.divide(network.peers::indexOf);
        for (int round = 1; round <= 3; round++) {
            for (Peer peer : network.peers) {
                peer.data
                        .write(
                                Scope.EVERYBODY,
                                held -> CounterShares.addition(
                                        held, "counter/jobs", peer.data.session(), 10, peer.node.wallTime()))
                        .join();
            }
            network.run(Duration.ofSeconds(1));
        }

        network.heal();
        network.run(Duration.ofSeconds(20));

        assertThat(network.peers)
                .allSatisfy(peer -> assertThat(CounterShares.total(peer.store(), "counter/jobs", peer.node.wallTime()))
                        .isEqualTo(150));
    }

    @Test
    void aValueStaysWhileItsWriterIsThereAndAfterIt() {
        Duration lifetime = Duration.ofHours(1);
        DataNetwork network = new DataNetwork(7, 3, DataLimits.defaults().withLifetime(lifetime));
        Peer writer = network.peers.get(0);
        List<Boolean> repeated = new ArrayList<>();
        network.peers
                .get(1)
                .store()
                .addListener((collection, key, before, after) -> after.latest()
                        .ifPresent(entry -> repeated.add(
                                before.latest().filter(entry::repeats).isPresent())));
        writer.put("billing", "10.0.0.1:80");

        network.run(lifetime.multipliedBy(10));
        assertThat(network.peers.get(1).map()).containsKey("billing");
        assertThat(repeated).hasSizeGreaterThan(5).containsOnlyOnce(false);
        writer.silent = true;
        network.run(lifetime.multipliedBy(2));

        assertThat(network.peers.get(1).map()).containsKey("billing");
    }

    @Test
    void othersTakeOverWhatAPeerHasSaidThatIsGone() {
        Duration lifetime = Duration.ofHours(1);
        DataNetwork network = new DataNetwork(10, 4, DataLimits.defaults().withLifetime(lifetime));
        Peer gone = network.peers.get(0);
        gone.put("billing", "10.0.0.1:80");
        gone.write(Statement.of("own/load", "", ByteString.EMPTY));
        network.run(Duration.ofSeconds(1));
        network.remove(gone);

        network.run(lifetime.multipliedBy(5));
        assertThat(network.peers).hasSize(3).allSatisfy(peer -> {
            assertThat(peer.map()).containsEntry("billing", "10.0.0.1:80");
            assertThat(peer.store().all("own/load")).isEmpty();
        });

        network.peers.get(1).delete("billing");
        network.run(lifetime.multipliedBy(3));
        assertThat(network.peers)
                .allSatisfy(peer -> assertThat(peer.store().lasting()).isEmpty());
    }

    @Test
    void aWriterLearnsHowManyHaveWhatItWroteAndANewcomerWhenItHasAll() {
        DataNetwork network = new DataNetwork(11, 5);
        Peer writer = network.peers.get(0);
        List<Integer> having = new ArrayList<>();
        Entry entry = writer.write(Statement.of("map/test", "billing", ByteString.EMPTY));
        writer.data.confirm(Scope.EVERYBODY, entry, 3, having::add);
        network.run(Duration.ofMillis(200));
        assertThat(having).hasSize(1).allMatch(peers -> peers >= 3);
        for (int number = 0; number < 900; number++) {
            writer.put("key" + number, "value");
        }
        network.run(Duration.ofSeconds(3));

        Peer late = network.add("late");
        List<Integer> found = new ArrayList<>();
        late.data.whenComplete(Scope.EVERYBODY, () -> found.add(late.map().size()));
        network.run(Duration.ofSeconds(5));

        assertThat(found).containsExactly(901);
    }

    @Test
    void whoWritesTooFastIsHeardLater() {
        DataNetwork network = new DataNetwork(12, 3);
        for (int number = 0; number < 3_000; number++) {
            network.peers.get(0).put("key" + number, "value");
        }
        network.run(Duration.ofMillis(500));
        assertThat(network.peers.get(1).map()).hasSizeBetween(1_000, 1_100);

        network.run(Duration.ofSeconds(30));
        assertThat(network.peers.get(1).map()).hasSize(3_000);
    }

    @Test
    void tombstonesEndAfterTwoLifetimes() {
        Duration lifetime = Duration.ofHours(1);
        int atOnce = 2_000;
        DataNetwork network = new DataNetwork(13, 2, DataLimits.defaults().withLifetime(lifetime));
        for (int gone = 0; gone < 2 * atOnce; gone += atOnce) {
            int first = gone;
            IntStream.range(first, first + atOnce)
                    .forEach(key -> network.peers.get(key % 2).put("key" + key, "value"));
            network.run(Duration.ofMinutes(1));
            IntStream.range(first, first + atOnce)
                    .forEach(key -> network.peers.get(key / 2 % 2).delete("key" + key));
            network.run(lifetime.multipliedBy(2).plusMinutes(2));

            assertThat(network.peers)
                    .allSatisfy(peer -> assertThat(peer.store().lasting()).isEmpty());
        }
    }
}
