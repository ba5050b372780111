package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.data.Statement;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.LeaseVotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peers that share data, with a plain Fabric peer among them. */
class SharedDataTest {
    private static final String MAP = Reading.MAP.collection("routes");
    private static final int PEERS = 5;

    /** A disk of a peer that is never started again. */
    static final class NoStorage implements DataStorage {
        private int saved;

        @Override
        public List<DataEntries> load(Scope scope) {
            return List.of();
        }

        @Override
        public void save(Scope scope, List<DataEntries> entries) {
            saved++;
        }

        @Override
        public LeaseVotes loadVotes() {
            return LeaseVotes.getDefaultInstance();
        }

        @Override
        public void saveVotes(LeaseVotes votes) {}
    }

    private static void write(SimulatedPeer writer, int key) {
        ByteString value = ByteString.copyFromUtf8("10.0.0.1:80");
        writer.loop().execute(() -> {
            try {
                writer.node()
                        .data()
                        .entries()
                        .write(Scope.EVERYBODY, held -> Statement.of(MAP, "key" + key, value))
                        .join()
                        .value();
            } catch (CompletionException e) {
                throw (RuntimeException) e.getCause();
            }
        });
    }

    private static Set<String> keys(SimulatedPeer peer) {
        return peer.node()
                .data()
                .entries()
                .store(Scope.EVERYBODY)
                .orElseThrow()
                .all(MAP)
                .keySet();
    }

    /** A lease about which these peers vote. */
    private static List<Lease> take(SimulatedPeer taker, String name, List<SimulatedPeer> voters) {
        List<Lease> taken = new ArrayList<>();
        List<String> names = voters.stream()
                .map(peer -> peer.node().names().of(peer.pkiId()))
                .toList();
        taker.loop()
                .execute(() -> taker.node()
                        .data()
                        .leases()
                        .take(new Lease.Terms(Scope.EVERYBODY, name, Duration.ofMinutes(1), names), taken::add));
        return taken;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("full")
    void goesOnAfterExceptionsFromAnywhere(long seed) {
        RandomFaults faults = new RandomFaults(seed);
        Scenario scenario = Scenario.standingOn(seed, PEERS, faults, UnaryOperator.identity());
        List<SimulatedPeer> peers = List.copyOf(scenario.peers());
        List<NoStorage> disks = peers.stream().map(peer -> new NoStorage()).toList();
        for (int number = 0; number < PEERS; number++) {
            peers.get(number).node().shareData(faults.storage(disks.get(number)));
        }
        scenario.settles();

        faults.happen(0.05, 0.02);
        for (int key = 0; key < 200; key++) {
            write(peers.get(key % PEERS), key);
            take(peers.get(key % PEERS), "report" + key, peers);
            scenario.network().run(Duration.ofMillis(300));
        }
        faults.happen(0, 0);

        assertThat(faults.thrown()).isGreaterThan(50);
        assertThat(faults.consequences()).isEmpty();
        disks.forEach(disk -> disk.saved = 0);
        List<Lease> taken = new ArrayList<>();
        for (int number = 0; number < PEERS; number++) {
            write(peers.get(number), 1_000 + number);
            List<Lease> lease = take(peers.get(0), "of" + number, List.of(peers.get(number)));
            scenario.network().run(Duration.ofSeconds(30));
            taken.addAll(lease);
        }
        assertThat(peers)
                .allSatisfy(peer ->
                        assertThat(keys(peer)).contains("key1000", "key1004").isEqualTo(keys(peers.get(0))));
        assertThat(taken)
                .hasSize(PEERS)
                .allSatisfy(lease -> assertThat(lease.reason()).isEmpty());
        assertThat(disks).allMatch(disk -> disk.saved > 0);
    }

    @Test
    void aPlainPeerGetsNothingOfIt() {
        Scenario scenario = Scenario.starting(1, PEERS, Scenario.ORG1);
        List<SimulatedPeer> sharing = List.copyOf(scenario.peers());
        sharing.forEach(peer -> peer.node().shareData(new NoStorage()));
        SimulatedPeer plain = scenario.network()
                .addPeer(Scenario.ORG1, PEERS, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        plain.start();
        List<Optional<Extension>> heard = new ArrayList<>();
        plain.loop()
                .execute(() -> plain.node()
                        .tap(received -> heard.add(received.message().extension())));
        scenario.settles();

        List<Lease> leases = take(sharing.get(0), "report", scenario.peers());
        for (int key = 0; key < 100; key++) {
            write(sharing.get(key % PEERS), key);
            scenario.network().run(Duration.ofMillis(100));
        }

        assertThat(sharing).allSatisfy(peer -> assertThat(keys(peer)).hasSize(100));
        assertThat(leases).hasSize(1).allMatch(Lease::holds);
        assertThat(heard).hasSizeGreaterThan(10).allMatch(Optional::isEmpty);
    }
}
