package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataEntry;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Entries are lost, repeated and reordered, peers are cut off and crash, and one signs different things as the same; all end with the same.
 * {@code -Ddata.seeds=100000} tries more worlds than the normal suite.
 */
class ConvergenceTest {
    private static final int PEERS = 4;

    @Test
    void allPeersEndWithTheSame() {
        long seeds = Long.getLong("data.seeds", 20);
        long entries = 0;
        for (long seed = 0; seed < seeds; seed++) {
            entries += entriesInTheEnd(seed);
        }

        assertThat(entries).isGreaterThan(5 * seeds);
    }

    private static int entriesInTheEnd(long seed) {
        DataNetwork network = new DataNetwork(seed, PEERS);
        RandomGenerator random = network.time.newRandom();
        network.loss = random.nextDouble(0.5);
        network.repetition = 0.3;
        network.jitter = Duration.ofMillis(1 + random.nextInt(500));
        for (int step = 0; step < 40; step++) {
            disturb(network, random, step);
            network.run(Duration.ofMillis(random.nextInt(300)));
        }

        network.loss = 0;
        network.heal();
        for (int second = 0; second < 60 && !(second > 0 && areEqual(network)); second++) {
            network.run(Duration.ofSeconds(1));
        }
        long[] expected = names(network.peers.get(0));
        for (Peer peer : network.peers) {
            assertThat(names(peer)).as("names at %s with seed %d", peer, seed).isEqualTo(expected);
        }
        return expected.length;
    }

    private static boolean areEqual(DataNetwork network) {
        long[] first = names(network.peers.get(0));
        return network.peers.stream().allMatch(peer -> Arrays.equals(names(peer), first));
    }

    private static long[] names(Peer peer) {
        return Arrays.stream(peer.store().names()).sorted().toArray();
    }

    private static void disturb(DataNetwork network, RandomGenerator random, int step) {
        Peer peer = network.peers.get(random.nextInt(PEERS));
        String key = "key" + random.nextInt(8);
        switch (random.nextInt(12)) {
            case 0 -> network.divide(each -> random.nextInt(2));
            case 1 -> network.heal();
            case 2 -> network.crash(peer);
            case 3, 4 -> peer.delete(key);
            case 5, 6 -> contradict(network, peer, key, random);
            default -> peer.put(key, "value" + step);
        }
    }

    /** A peer signs two different entries with the same version, and tells some one, some the other. */
    private static void contradict(DataNetwork network, Peer liar, String key, RandomGenerator random) {
        long version = Version.at(liar.node.wallTime());
        for (Peer told : network.peers) {
            ByteString content = DataContent.newBuilder()
                    .setScope(Scope.EVERYBODY.name())
                    .setName(Reading.MAP.collection("test"))
                    .setKey(key)
                    .setWriter(liar.identity.pkiId().bytes())
                    .setVersion(version)
                    .setEnd(liar.node.wallTime().plusSeconds(3_600).toEpochMilli())
                    .setValue(ByteString.copyFromUtf8("lie" + random.nextInt(2)))
                    .build()
                    .toByteString();
            DataEntry entry = DataEntry.newBuilder()
                    .setContent(content)
                    .setSignature(liar.identity.sign(UnverifiedEntry.signedBytes(content)))
                    .build();
            liar.send(
                    Extension.newBuilder()
                            .setDataEntries(DataEntries.newBuilder()
                                    .setScope(Scope.EVERYBODY.name())
                                    .addEntries(entry)
                                    .addIdentities(liar.identity.serialized()))
                            .build(),
                    told.identity.pkiId());
        }
    }

    /** The peers are cut off from each other again and again, each time for less than the lifetime of an entry. */
    @Test
    void noDeletedKeyComesBack() {
        LongStream.range(0, Long.getLong("data.seeds", 5)).forEach(ConvergenceTest::deleteWhileApart);
    }

    private static void deleteWhileApart(long seed) {
        DataNetwork network = new DataNetwork(seed, PEERS, DataLimits.defaults().withLifetime(Duration.ofHours(1)));
        RandomGenerator random = network.time.newRandom();
        for (int key = 0; key < 8; key++) {
            network.peers.get(random.nextInt(PEERS)).put("key" + key, "value");
        }
        network.run(Duration.ofMinutes(1));
        network.loss = random.nextDouble(0.3);
        network.divide(each -> random.nextInt(2));
        network.run(Duration.ofMinutes(random.nextInt(50)));
        for (int key = 0; key < 8; key++) {
            network.peers.get(random.nextInt(PEERS)).delete("key" + key);
        }
        for (int cut = 0; cut < 5; cut++) {
            network.run(Duration.ofMinutes(random.nextInt(50)));
            network.heal();
            network.loss = 0;
            network.run(Duration.ofMinutes(3));
            for (Peer peer : network.peers) {
                assertThat(peer.map()).as("cut %d with seed %d", cut, seed).isEmpty();
            }
            network.loss = random.nextDouble(0.3);
            network.divide(each -> random.nextInt(2));
        }
    }
}
