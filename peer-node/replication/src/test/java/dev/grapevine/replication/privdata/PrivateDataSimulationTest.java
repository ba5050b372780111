package dev.grapevine.replication.privdata;

import static dev.grapevine.replication.privdata.ModelChain.ORG1;
import static dev.grapevine.replication.privdata.ModelChain.ORG2;
import static dev.grapevine.replication.privdata.ModelChain.ORG3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.proto.MspId;
import dev.grapevine.replication.privdata.ModelChain.Written;
import dev.grapevine.replication.privdata.ModelNetwork.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Networks in which pushes are lost, endorsers die, peers restart, members change and partitions come and go. The system property {@code
 * privdata.seeds} says how many are run.
 */
@Tag("full")
class PrivateDataSimulationTest {
    private static final List<MspId> ORGANISATIONS = List.of(ORG1, ORG2, ORG3);
    private static final List<String> COLLECTIONS = List.of("a", "b");
    private static final int BLOCKS = 30;

    @Test
    void everyMemberHasEverySetInTheEndAndNobodyElseHasAny() {
        long fetched = LongStream.range(0, Long.getLong("privdata.seeds", 30))
                .map(seed -> new Run(seed).run())
                .sum();

        assertThat(fetched).as("requests in all runs").isPositive();
    }

    private static final class Run {
        private final long seed;
        private final SplittableRandom random;
        private final ModelNetwork network;
        private final ModelChain chain;
        private final Set<Peer> cutOff = new HashSet<>();
        private final Map<SetId, Peer> endorsers = new HashMap<>();

        Run(long seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
            this.network = new ModelNetwork(seed);
            this.chain = network.chain;
            IntStream.range(0, random.nextInt(4, 9))
                    .forEach(index -> network.add(ORGANISATIONS.get(index % 3), "peer" + index));
            COLLECTIONS.forEach(this::define);
        }

        long run() {
            double loss = random.nextDouble(0.5);
            network.loses = (from, to) -> cutOff.contains(from) != cutOff.contains(to) || random.nextDouble() < loss;
            for (int block = 1; block < BLOCKS; block++) {
                order();
                disturb();
                network.time.runFor(Duration.ofMillis(random.nextInt(2000)));
                nobodyElseHasAnything();
            }
            network.loses = (from, to) -> false;
            network.peers.stream().filter(peer -> !peer.alive).forEach(Peer::start);
            network.peers.forEach(peer -> peer.commitUntil(BLOCKS));
            network.time.runFor(Duration.ofMinutes(4));
            nobodyElseHasAnything();
            everyMemberHasEverything();
            return network.peers.stream()
                    .mapToLong(peer -> peer.requests.size())
                    .sum();
        }

        private <T> T any(List<T> things) {
            return things.get(random.nextInt(things.size()));
        }

        private void define(String collection) {
            chain.define(collection, Set.copyOf(List.of(any(ORGANISATIONS), any(ORGANISATIONS))));
        }

        private void order() {
            List<Written> sets = new ArrayList<>();
            for (int position = random.nextInt(4); position > 0; position--) {
                Peer endorser = any(network.peers);
                if (endorser.alive && endorser.ledger.height() == chain.blocks.size()) {
                    sets.add(endorse(
                            endorser,
                            chain.draft(
                                    any(COLLECTIONS), position, random.nextInt(5) == 0 ? 10 : 0, endorser.identity)));
                }
            }
            chain.blocks.add(sets);
            if (random.nextInt(8) == 0) {
                define(any(COLLECTIONS));
            }
            int height = chain.blocks.size();
            network.peers.stream()
                    .filter(peer -> peer.alive && !cutOff.contains(peer))
                    .forEach(peer -> {
                        peer.run(() -> peer.exchange.verified(ModelChain.verified(height - 1)));
                        network.time.runFor(Duration.ofMillis(random.nextInt(15)));
                        peer.commitUntil(height);
                    });
        }

        private Written endorse(Peer endorser, Written set) {
            endorsers.put(set.name(), endorser);
            endorser.ledger.pushed.put(set.transaction(), set.bytes());
            List<PrivateWriteSet> writes = List.of(chain.endorsed(set, 0, random.nextInt(3)));
            endorser.run(() -> endorser.exchange.endorsed(writes, fault -> {}));
            return set;
        }

        private void disturb() {
            Peer peer = any(network.peers);
            switch (random.nextInt(6)) {
                case 0 -> peer.kill();
                case 1 ->
                    network.peers.stream()
                            .filter(other -> !other.alive)
                            .findFirst()
                            .ifPresent(Peer::start);
                case 2 -> cutOff.add(peer);
                case 3 -> cutOff.clear();
                default -> {
                    // A quiet moment.
                }
            }
        }

        private Stream<Written> sets() {
            return chain.blocks.stream().flatMap(List::stream);
        }

        /** Nobody but the endorser, and organisations that were members at the set's block or have been since. */
        private void nobodyElseHasAnything() {
            for (Peer peer : network.peers) {
                sets().filter(set -> peer.ledger.stored.containsKey(set.name())
                                || (peer.ledger.pushed.containsKey(set.transaction())
                                        && endorsers.get(set.name()) != peer))
                        .filter(set -> !chain.entitles(peer.organisation, set.name(), chain.blocks.size()))
                        .forEach(set -> fail("seed " + seed + ": " + peer.address + " has " + set.name()));
            }
        }

        /** Of the sets that have survived: a set whose only copy was with an endorser from outside, or was lost on its way, is nowhere. */
        private void everyMemberHasEverything() {
            sets().forEach(set -> {
                List<Peer> members = network.peers.stream()
                        .filter(peer -> isMember(peer, set))
                        .toList();
                if (members.stream().anyMatch(peer -> peer.ledger.stored.containsKey(set.name()))) {
                    assertThat(members)
                            .as("seed %d, %s", seed, set.name())
                            .allMatch(peer -> peer.ledger.stored.containsKey(set.name()));
                }
            });
            network.peers.forEach(peer -> assertThat(peer.meters.value("privdata_missing"))
                    .as("seed %d: the gauge", seed)
                    .isEqualTo(peer.ledger.missing.size()));
        }

        private boolean isMember(Peer peer, Written set) {
            return LongStream.of(set.name().block(), BLOCKS)
                    .anyMatch(block ->
                            chain.members(set.name().collection(), block).contains(peer.organisation));
        }
    }
}
