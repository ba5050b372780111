package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member never shows a value that its source knew to be deleted. */
class HiddenEntriesTest {
    private final DataNetwork network = new DataNetwork(1, 2);
    private final DataNetwork.Peer producer = network.peers.get(0);
    private final DataNetwork.Peer worker = network.peers.get(1);

    private void forEachJob(Consumer<String> change) {
        IntStream.range(0, 20).mapToObj(number -> "job" + number).forEach(change);
        network.run(Duration.ofSeconds(3));
    }

    private void assertNewMemberNeverShows(Predicate<Slot> isShown) {
        network.jitter = Duration.ofMillis(20);
        network.loss = 0.2;
        DataNetwork.Peer fresh = network.add("fresh");
        List<String> shown = new ArrayList<>();
        fresh.store().addListener((collection, key, before, after) -> {
            if (key.startsWith("job") && isShown.test(after)) {
                shown.add(key);
            }
        });
        AtomicBoolean isComplete = new AtomicBoolean();
        fresh.data.whenComplete(Scope.EVERYBODY, () -> isComplete.set(true));
        network.run(Duration.ofMinutes(1));
        assertThat(shown).isEmpty();
        assertThat(isComplete).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60_000})
    void aTombstoneTravelsWithTheValueThatItHides(int bytes) {
        forEachJob(job -> producer.put(job, "x".repeat(bytes)));
        forEachJob(worker::delete);
        assertNewMemberNeverShows(slot -> Reading.latest(slot, network.now()).isPresent());
    }

    @Test
    void aValueIsWithheldWhileItsTombstoneLacksAValidSignature() {
        forEachJob(job -> producer.put(job, "x"));
        network.expire(worker, network.now().plusSeconds(30));
        worker.data.revalidate();
        forEachJob(worker::delete);
        network.remove(worker);
        network.run(Duration.ofSeconds(30));
        assertNewMemberNeverShows(slot -> Reading.latest(slot, network.now()).isPresent());
    }

    private void say(DataNetwork.Peer peer, SetRule rule, boolean added) {
        forEachJob(
                job -> peer.write(rule.word(added, "set/test", job, peer.store().get("set/test", job))));
    }

    @ParameterizedTest
    @EnumSource(names = "GROWING", mode = EnumSource.Mode.EXCLUDE)
    void aRemovedElementStaysRemoved(SetRule rule) {
        say(producer, rule, true);
        say(worker, rule, false);
        assertNewMemberNeverShows(slot -> rule.contains(slot, network.now()));
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOVAL_WINS", "MOST_CHANGES"})
    void aLaterAdditionThatHasLostStaysInvisible(SetRule rule) {
        network.divide(peer -> peer == worker ? 1 : 0);
        say(worker, rule, true);
        say(worker, rule, false);
        say(producer, rule, true);
        network.heal();
        network.run(Duration.ofSeconds(10));
        assertNewMemberNeverShows(slot -> rule.contains(slot, network.now()));
    }
}
