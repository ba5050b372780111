package dev.grapevine.replication.privdata;

import static dev.grapevine.replication.privdata.ModelChain.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.replication.privdata.ModelChain.Written;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a peer goes on asking for sets that stay missing, and what it reports of them. */
class ReconciliationTest extends FetchingFixture {
    @Test
    @Tag("private-data-reconciliation")
    void aSetThatNobodyHasIsAskedForLessAndLessOften() {
        member.kill();
        order();
        commit();
        pass(Duration.ofHours(5).toMillis());

        List<Double> pauses = IntStream.range(1, us.requests.size())
                .mapToObj(index -> us.requests
                                .get(index)
                                .at()
                                .minus(us.requests.get(index - 1).at())
                                .toMillis()
                        / 1e3)
                .toList();
        List<Integer> first = List.of(1, 2, 4, 8, 15, 30, 60, 60);
        IntStream.range(0, first.size())
                .forEach(index ->
                        assertThat(pauses.get(index)).isCloseTo(first.get(index), Assertions.withinPercentage(11)));
        assertThat(pauses.stream().filter(pause -> pause > 50 && pause < 70)).hasSizeBetween(55, 63);
        assertThat(pauses.stream().filter(pause -> pause >= 70))
                .hasSizeBetween(3, 4)
                .allMatch(pause -> pause > 3200 && pause < 4000);
    }

    @Test
    @Tag("private-data-reconciliation")
    void newerSetsThatNobodyGivesHoldUpNoOlderOne() {
        Written older = order(member);
        IntStream.range(0, 11).forEach(block -> order());
        commit();
        pass(200);

        assertThat(us.ledger.stored).containsOnlyKeys(older.name());
        assertThat(us.requests).allMatch(request -> request.digests().size() <= 10);
    }

    @Test
    @Tag("full")
    void aListLongerThanTheMemoryIsWorkedThroughPastSetsThatNobodyGives() {
        member.kill();
        us.kill();
        for (int block = 0; block < 120; block++) {
            List<Written> sets = IntStream.range(0, 50)
                    .mapToObj(position -> chain.draft("ours", position, 0, endorser.identity))
                    .toList();
            chain.blocks.add(sets);
            sets.stream()
                    .filter(set -> set.name().block() <= 60)
                    .forEach(set -> endorser.ledger.pushed.put(set.transaction(), set.bytes()));
            us.ledger.commit();
            endorser.ledger.commit();
        }
        endorser.kill();
        endorser.ledger.missing.clear();
        endorser.start();
        us.start();
        pass(Duration.ofMinutes(5).toMillis());

        assertThat(us.ledger.stored).hasSize(3000);
        assertThat(us.requests).allMatch(request -> request.digests().size() <= 50);
        assertThat(us.meters.value("privdata_missing")).isEqualTo(3000);
    }

    @Test
    void aPeerThatAppearsIsAskedWithoutWaitingForTheNextRound() {
        Written set = order(member);
        commit();
        pass(0);
        member.kill();
        pass(Duration.ofHours(2).toMillis());

        member.start();
        pass(2100);

        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    void theOperatorHasItAskAgainNow() {
        Written set = order();
        commit();
        pass(Duration.ofMinutes(90).toMillis());
        member.ledger.stored.put(set.name(), set.bytes());

        us.run(us.exchange::reconcile);
        pass(100);

        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    @Tag("private-data-commit")
    void theReportSaysWhatIsMissingSinceWhenAndWhatEachPeerSaid() {
        Written set = order();
        answers(endorser, ByteString.copyFromUtf8("another"));
        commit();
        pass(Duration.ofMinutes(11).toMillis());

        assertThat(us.meters.value("privdata_missing", "lab", "basic", "ours")).isEqualTo(1);
        assertThat(us.meters.value("privdata_missing_oldest_seconds")).isBetween(650.0, 660.0);
        assertThat(us.exchange.missing())
                .singleElement()
                .satisfies(collection -> assertThat(MissingReport.replies(collection.getOldest()))
                        .isEqualTo("endorser: does not fit, member: no data"));

        answers(endorser, set.bytes());
        pass(70_000);
        assertThat(us.meters.value("privdata_missing")).isZero();
        assertThat(us.meters.value("privdata_missing_oldest_seconds")).isZero();
    }

    @Test
    @Tag("private-data-commit")
    void aSetThatNobodyMayGiveUsIsNotAskedForAndShownAsUnobtainable() {
        chain.define("clients", Set.of(ORG2));
        Written set = order(chain.draft("clients", 0, 0, endorser.identity), endorser);
        commit();
        us.run(() -> {
            us.ledger.missing.put(set.name(), us.ledger.wanted(set, Set.of()));
            us.exchange.reconcile();
        });
        pass(10_000);

        assertThat(asked()).isEmpty();
        assertThat(us.exchange.missing().get(0).getOldest().getUnobtainable()).isTrue();
    }

    @Test
    @Tag("private-data-expiry")
    void anExpiredSetIsNoLongerAskedFor() {
        order(chain.draft("ours", 0, 3, endorser.identity));
        commit();
        pass(3000);
        IntStream.range(0, 4).forEach(block -> chain.blocks.add(List.of()));
        commit();
        us.requests.clear();
        pass(600_000);

        assertThat(asked()).isEmpty();
        assertThat(us.meters.value("privdata_missing")).isZero();
    }

    @Test
    @Tag("private-data-expiry")
    void aSetThatExpiresSoonIsFetchedAllTheSame() {
        Written set = order(chain.draft("ours", 0, 3, endorser.identity), member);
        commit();
        pass(100);

        assertThat(us.ledger.stored).containsKey(set.name());
    }
}
