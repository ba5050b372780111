package dev.grapevine.replication.privdata;

import static dev.grapevine.replication.privdata.ModelChain.ORG1;
import static dev.grapevine.replication.privdata.ModelChain.ORG2;
import static dev.grapevine.replication.privdata.ModelChain.ORG3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How an endorser gives the private write sets of a transaction to other members. */
class DistributionTest extends FetchingFixture {
    private final List<Optional<Rejection>> outcomes = new ArrayList<>();
    private int position;

    private PrivateWriteSet write(String collection, int required, int maximum) {
        return chain.endorsed(chain.draft(collection, position++, 0, us.identity), required, maximum);
    }

    private void endorse(PrivateWriteSet... sets) {
        us.run(() -> us.exchange.endorsed(List.of(sets), outcomes::add));
    }

    @Test
    void silentMembersThatAreNotRequiredDelayAnEndorsementOnlyBriefly() {
        List.of("a", "b", "c").forEach(collection -> chain.define(collection, Set.of(ORG1, ORG2)));
        network.loses = (from, to) -> true;

        endorse(write("a", 0, 1), write("b", 0, 1), write("c", 0, 1));

        pass(200);
        assertThat(outcomes).isEmpty();
        pass(200);
        assertThat(outcomes).containsExactly(Optional.empty());
    }

    @Test
    void eachCollectionGoesToItsOwnMembers() {
        chain.define("other", Set.of(ORG1, ORG3));

        endorse(write("ours", 2, 3), write("other", 1, 3));
        pass(100);

        assertThat(outcomes).containsExactly(Optional.empty());
        assertThat(us.ledger.pushed).containsOnlyKeys("tx1.0", "tx1.1");
        assertThat(member.ledger.pushed).containsOnlyKeys("tx1.0");
        assertThat(outsider.ledger.pushed).containsOnlyKeys("tx1.1");
    }

    @Test
    void nothingIsSentIfOneCollectionHasTooFewMembers() {
        chain.define("other", Set.of(ORG1, ORG3));

        endorse(write("ours", 1, 2), write("other", 2, 2));
        pass(100);

        assertThat(outcomes).singleElement().asString().contains("collection other requires 2", "only 1 can");
        assertThat(network.peers).allMatch(peer -> peer.ledger.pushed.isEmpty());
    }

    @Test
    void theEndorsementIsRefusedOnceIfAcknowledgementsAreMissing() {
        chain.define("other", Set.of(ORG1, ORG3));
        network.loses = (from, to) -> to != member;

        endorse(write("ours", 2, 2), write("other", 1, 1));
        pass(10_000);

        assertThat(outcomes).singleElement().asString().contains("collection ours requires 2", "only 1 can");
        assertThat(us.ledger.pushed).isEmpty();
    }

    @Test
    void aSilentMemberIsReplacedAndThenAvoided() {
        network.loses = (from, to) -> to == member;
        int slow = 0;
        for (int count = 1; count <= 10; count++) {
            endorse(write("ours", 1, 1));
            pass(100);
            slow += count - outcomes.size();
            pass(500);
        }
        assertThat(outcomes).hasSize(10).containsOnly(Optional.empty());
        assertThat(slow).isEqualTo(1);
        assertThat(outsider.ledger.pushed).isEmpty();
    }

    @Test
    void healthyMembersGetNoMoreThanMaxPeerCountCopies() {
        endorse(write("ours", 1, 1));
        pass(10_000);
        assertThat(member.ledger.pushed.size() + endorser.ledger.pushed.size()).isEqualTo(1);
    }

    @Test
    void aMemberThatCannotBeDialledIsReplacedAtOnce() {
        member.kill();
        member.listedWhileDead = true;
        for (int count = 1; count <= 10; count++) {
            endorse(write("ours", 1, 1));
            pass(50);
            assertThat(outcomes).hasSize(count).containsOnly(Optional.empty());
        }
    }

    /** A stopped member is still listed. The seed decides whether its address refuses a push or swallows it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noPushFailsDuringARollingRestart(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (ModelNetwork.Peer restarted : List.of(endorser, member, network.add(ORG1, "third"))) {
            boolean silent = random.nextBoolean();
            network.loses = (from, to) -> silent && !to.alive;
            restarted.listedWhileDead = true;
            restarted.kill();
            for (int count = 0; count < 20; count++) {
                int required = random.nextInt(1, 3);
                endorse(write("ours", required, random.nextInt(required, 4)));
                pass(random.nextInt(300));
            }
            restarted.start();
            pass(1000);
            assertThat(outcomes).hasSize(position).containsOnly(Optional.empty());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1000", "8, 8000", "0, 3000"})
    void aPushFailsAfterPushAckTimeout(int seconds, int failsAfterMillis) {
        ModelNetwork.Peer peer = network.add(
                ORG1,
                "configured",
                SettingValues.DEFAULTS.with(PrivateDataKeys.PUSH_ACK_TIMEOUT, Duration.ofSeconds(seconds)));
        network.loses = (from, to) -> true;
        peer.run(() -> peer.exchange.endorsed(List.of(write("ours", 1, 1)), outcomes::add));
        pass(failsAfterMillis - 50);
        assertThat(outcomes).isEmpty();
        pass(100);
        assertThat(outcomes).singleElement().asString().contains("only 0 can");
    }

    @Test
    void aRepeatedEndorsementGoesToTheSameMembers() {
        PrivateWriteSet set = write("ours", 1, 1);
        for (int count = 0; count < 20; count++) {
            endorse(set);
            pass(100);
        }
        assertThat(member.ledger.pushed.size() + endorser.ledger.pushed.size()).isEqualTo(1);
    }
}
