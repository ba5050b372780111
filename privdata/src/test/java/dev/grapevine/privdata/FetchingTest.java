package dev.grapevine.privdata;

import static dev.grapevine.privdata.ModelChain.ORG1;
import static dev.grapevine.privdata.ModelChain.ORG2;
import static dev.grapevine.privdata.ModelChain.ORG3;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.privdata.ModelChain.Written;
import dev.grapevine.privdata.ModelNetwork.Peer;
import dev.grapevine.privdata.ModelNetwork.Request;
import dev.grapevine.proto.Changed;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a peer of Org1 asks for sets that it lacks. The collection {@code ours} is of Org1 and Org2. */
class FetchingTest {
    private final ModelNetwork network = new ModelNetwork(1);
    private final ModelChain chain = network.chain;
    private final Peer us = network.add(ORG1, "us");
    private final Peer endorser = network.add(ORG2, "endorser");
    private final Peer member = network.add(ORG2, "member");
    private final Peer outsider = network.add(ORG3, "outsider");

    @BeforeEach
    void define() {
        chain.define("ours", Set.of(ORG1, ORG2));
    }

    /** A block with one set, which these peers have been pushed. */
    private Written order(Peer... holders) {
        return order(chain.draft("ours", 0, 0, endorser.identity), holders);
    }

    private Written order(Written set, Peer... holders) {
        chain.blocks.add(List.of(set));
        List.of(holders).forEach(holder -> holder.ledger.pushed.put(set.transaction(), set.bytes()));
        return set;
    }

    private void commit() {
        network.peers.forEach(peer -> peer.commitUntil(chain.blocks.size()));
    }

    private void pass(long millis) {
        network.time.runFor(Duration.ofMillis(millis));
    }

    private List<Peer> asked() {
        return us.requests.stream().map(Request::to).toList();
    }

    private static GossipMessage.Builder answer(ReceivedMessage request, ByteString... payloads) {
        GossipMessage asked = request.message().message();
        return asked.toBuilder()
                .setPrivateRes(RemotePvtDataResponse.newBuilder()
                        .addElements(PvtDataElement.newBuilder()
                                .setDigest(asked.getPrivateReq().getDigests(0))
                                .addAllPayload(List.of(payloads))));
    }

    private void answers(Peer peer, ByteString... payloads) {
        peer.script = request -> peer.send(answer(request, payloads).build(), us);
    }

    @Test
    @Tag("case-25")
    void theFirstRequestGoesToTheEndorserWhenTheBlockIsVerified() {
        chain.define("collA", Set.of(ORG1, ORG2));
        IntStream.range(1, 7).forEach(block -> chain.blocks.add(List.of()));
        commit();
        Written set = order(
                new Written(
                        new SetName(7, 2, "basic", "collA"),
                        "tx1",
                        ByteString.copyFromUtf8("secret"),
                        0,
                        Set.of(Sha256.of(endorser.self()))),
                endorser,
                member);

        us.run(() -> us.exchange.verified(ModelChain.verified(7)));
        pass(50);

        assertThat(asked()).containsExactly(endorser);
        assertThat(Hex.of(us.requests.get(0).message().toBuilder()
                        .setNonce(6)
                        .build()
                        .toByteString()))
                .isEqualTo("0806" + "12036c6162" + "1803" + "ba0119" + "0a17" + "0a03747831" + "12056261736963"
                        + "1a05636f6c6c41" + "2007" + "2802");
        commit();
        pass(5000);
        assertThat(us.ledger.stored).containsKey(set.name());
        assertThat(asked()).hasSize(1);
    }

    @Test
    @Tag("case-26")
    void aSecondPeerIsAskedAfterHalfASecondAndTheLateAnswerOfTheFirstCounts() {
        Written set = order();
        List<ReceivedMessage> unanswered = new ArrayList<>();
        endorser.script = unanswered::add;
        member.script = request -> {};
        commit();

        pass(490);
        assertThat(asked()).containsExactly(endorser);
        pass(30);
        assertThat(asked()).containsExactly(endorser, member);

        pass(20_000);
        endorser.send(answer(unanswered.get(0), set.bytes()).build(), us);
        pass(50);
        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    @Tag("case-27")
    void anAnswerWithAnotherNonceOrFromAnotherPeerIsIgnoredAndCounted() {
        Written set = order(member);
        endorser.script = request -> {
            endorser.send(answer(request, set.bytes()).setNonce(1).build(), us);
            member.send(answer(request, set.bytes()).build(), us);
        };
        commit();
        pass(100);

        assertThat(us.ledger.stored).isEmpty();
        assertThat(us.meters.value("privdata_refused", "unsolicited")).isEqualTo(2);
    }

    @Test
    @Tag("case-28")
    void afterAnElementWithoutPayloadTheNextPeerIsAskedAtOnce() {
        Written set = order(member);
        commit();
        pass(50);

        assertThat(asked()).containsExactly(endorser, member);
        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    @Tag("case-29")
    void everyPayloadOfAnElementIsTried() {
        Written set = order();
        answers(endorser, ByteString.copyFromUtf8("another"), ByteString.EMPTY, set.bytes());
        commit();
        pass(50);

        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    @Tag("case-30")
    void afterASetThatDoesNotFitAnotherPeerIsAsked() {
        Written set = order(member);
        answers(endorser, ByteString.copyFromUtf8("another"));
        commit();
        pass(50);

        assertThat(asked()).containsExactly(endorser, member);
        assertThat(us.ledger.stored).containsExactly(Map.entry(set.name(), set.bytes()));
    }

    @Test
    @Tag("case-31")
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
    @Tag("case-32")
    void newerSetsThatNobodyGivesHoldUpNoOlderOne() {
        Written older = order(member);
        IntStream.range(0, 11).forEach(block -> order());
        commit();
        pass(200);

        assertThat(us.ledger.stored).containsOnlyKeys(older.name());
        assertThat(us.requests).allMatch(request -> request.digests().size() <= 10);
    }

    @Test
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
    @Tag("case-16")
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
    @Tag("case-24")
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
    @Tag("case-48")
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
    @Tag("case-49")
    void aSetThatExpiresSoonIsFetchedAllTheSame() {
        Written set = order(chain.draft("ours", 0, 3, endorser.identity), member);
        commit();
        pass(100);

        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    void anEndorserFromOutsideIsAskedLastAndOnlyBeforeItCommitsTheBlock() {
        Written set = order(chain.draft("ours", 0, 0, outsider.identity), outsider);
        us.commitUntil(2);
        pass(100);
        assertThat(asked()).hasSize(3).endsWith(outsider);
        assertThat(us.ledger.stored).containsKey(set.name());

        order(chain.draft("ours", 0, 0, outsider.identity), outsider);
        commit();
        us.requests.clear();
        pass(10_000);
        assertThat(asked()).isNotEmpty().doesNotContain(outsider);
    }

    @Test
    void aSetThatCameWithItsBlockIsNotAskedForEvenIfTheCommitIsQuicker() {
        Written set = order(endorser);
        us.run(() -> us.exchange.verified(ModelChain.verified(1), List.of(set.bytes()), endorser.identity.pkiId()));
        commit();
        pass(5000);

        assertThat(us.ledger.stored).containsKey(set.name());
        assertThat(asked()).isEmpty();
    }

    @Test
    void aSilentPeerIsAskedForHalfAsMuch() {
        member.kill();
        endorser.script = request -> {};
        chain.blocks.add(IntStream.range(0, 8)
                .mapToObj(position -> chain.draft("ours", position, 0, endorser.identity))
                .toList());
        commit();
        pass(16_000);

        assertThat(us.requests).extracting(request -> request.digests().size()).containsExactly(8, 4, 2, 1);
    }

    @Test
    void withoutReconciliationASetIsGivenUpAfterItsFirstMinute() {
        Peer impatient = network.add(
                ORG1, "impatient", Changed.with(PrivateDataConfig.defaults(), "reconciliationEnabled", false));
        order();
        commit();
        pass(600_000);

        assertThat(impatient.requests)
                .isNotEmpty()
                .allMatch(request -> request.at().toSeconds() < 70);
        assertThat(impatient.meters.value("privdata_missing")).isEqualTo(1);
    }
}
