package dev.grapevine.privdata;

import static dev.grapevine.privdata.ModelChain.ORG1;
import static dev.grapevine.privdata.ModelChain.ORG2;
import static dev.grapevine.privdata.ModelChain.ORG3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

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
    void silentMembersDelayAnEndorsementByOneTimeoutHoweverManyCollectionsItWrites() {
        List.of("a", "b", "c").forEach(collection -> chain.define(collection, Set.of(ORG1, ORG2)));
        network.loses = (from, to) -> true;

        endorse(write("a", 0, 1), write("b", 0, 1), write("c", 0, 1));

        pass(2900);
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
}
