package dev.grapevine.replication.privdata;

import static dev.grapevine.replication.privdata.ModelChain.ORG1;
import static dev.grapevine.replication.privdata.ModelChain.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import dev.grapevine.replication.privdata.ModelChain.Written;
import dev.grapevine.replication.privdata.ModelNetwork.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whom a peer asks for a set that it lacks, and what it makes of the answers. */
class FetchingTest extends FetchingFixture {
    @Test
    @Tag("private-data-reconciliation")
    void theFirstRequestGoesToTheEndorserWhenTheBlockIsVerified() {
        chain.define("collA", Set.of(ORG1, ORG2));
        IntStream.range(1, 7).forEach(block -> chain.blocks.add(List.of()));
        commit();
        Written set = order(
                new Written(
                        new SetId(new Height(7, 2), ModelChain.space("collA")),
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
    @Tag("private-data-reconciliation")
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
    @Tag("private-data-reconciliation")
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
    @Tag("private-data-reconciliation")
    void afterAnElementWithoutPayloadTheNextPeerIsAskedAtOnce() {
        Written set = order(member);
        commit();
        pass(50);

        assertThat(asked()).containsExactly(endorser, member);
        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    @Tag("private-data-reconciliation")
    void everyPayloadOfAnElementIsTried() {
        Written set = order();
        answers(endorser, ByteString.copyFromUtf8("another"), ByteString.EMPTY, set.bytes());
        commit();
        pass(50);

        assertThat(us.ledger.stored).containsKey(set.name());
    }

    @Test
    @Tag("private-data-reconciliation")
    void afterASetThatDoesNotFitAnotherPeerIsAsked() {
        Written set = order(member);
        answers(endorser, ByteString.copyFromUtf8("another"));
        commit();
        pass(50);

        assertThat(asked()).containsExactly(endorser, member);
        assertThat(us.ledger.stored).containsExactly(Map.entry(set.name(), set.bytes()));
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
    void withoutReconciliationASetIsPulledForAsLongAsItFailsReads() {
        Peer strict =
                network.add(ORG1, "strict", SettingValues.DEFAULTS.with(PrivateDataKeys.RECONCILIATION_ENABLED, false));
        Written set = order(member);
        network.loses = (from, to) -> true;
        commit();
        pass(600_000);

        network.loses = (from, to) -> false;
        pass(120_000);

        assertThat(strict.ledger.stored).containsKey(set.name());
    }

    private static SettingValues tolerantWithoutReconciliation() {
        return SettingValues.DEFAULTS
                .with(PrivateDataKeys.RECONCILIATION_ENABLED, false)
                .with(PrivateDataKeys.ACCEPT_LOSS, List.of("*/*/*"));
    }

    @Test
    void withoutReconciliationAndWithoutAPullThresholdAnAcceptedLossIsPulledBrieflyAndThenOnlyOnCommand() {
        SettingValues once = tolerantWithoutReconciliation();
        Peer passive = network.add(ORG1, "passive", once.with(PrivateDataKeys.PULL_RETRY_THRESHOLD, Duration.ZERO));
        Written set = order(member);
        network.loses = (from, to) -> true;
        passive.run(() -> passive.exchange.verified(ModelChain.verified(1)));
        pass(100);
        commit();
        pass(600_000);
        assertThat(passive.requests).isNotEmpty();
        network.loses = (from, to) -> false;
        pass(600_000);
        assertThat(passive.ledger.stored).doesNotContainKey(set.name());

        passive.run(passive.exchange::reconcile);
        pass(5000);

        assertThat(passive.ledger.stored).containsKey(set.name());
    }

    @Test
    void withoutReconciliationAnAcceptedLossIsGivenUpAfterItsFirstMinute() {
        Peer impatient = network.add(
                ORG1,
                "impatient",
                tolerantWithoutReconciliation().with(PrivateDataKeys.PULL_RETRY_THRESHOLD, Duration.ofSeconds(60)));
        order();
        commit();
        pass(600_000);

        assertThat(impatient.requests)
                .isNotEmpty()
                .allMatch(request -> request.at().toSeconds() < 70);
        assertThat(impatient.meters.value("privdata_missing")).isEqualTo(1);
    }

    @Test
    void aMessageFromAPeerThatWasSilentEndsTheBackoff() {
        Written old = order(endorser);
        network.loses = (from, to) -> true;
        commit();
        pass(Duration.ofMinutes(70).toMillis());
        network.loses = (from, to) -> false;
        pass(1000);
        assertThat(us.ledger.stored).doesNotContainKey(old.name());

        order(endorser);
        commit();
        pass(1000);

        assertThat(us.ledger.stored).containsKey(old.name());
    }
}
