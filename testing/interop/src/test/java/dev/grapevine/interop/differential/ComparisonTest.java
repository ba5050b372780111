package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Shows that the comparison fails when it should. */
class ComparisonTest {
    private static final Fact READ = Fact.ofKey(Fact.Kind.READ, "secret", "k1");
    private static final Fact RANGE = READ.as(Fact.Kind.RANGE);
    private static final Fact HASH = READ.as(Fact.Kind.HASH);
    private static final String HASH_OF_V1 = Hex.of(Sha256.of(ByteString.copyFromUtf8("v1")));
    private static final Report ANY_LOSS = Report.NO_LOSS.orLacking(difference -> true);

    private static List<Difference> unreported(Map<Fact, String> reference, Map<Fact, String> subject, Report report) {
        return new Comparison().unreported(reference, subject, report);
    }

    @Test
    void aLackingAnAddedAndAChangedFactOfEachKindDiffer() {
        for (Fact.Kind kind : Fact.Kind.values()) {
            Map<Fact, String> one = Map.of(READ.as(kind), "v1");
            assertThat(unreported(one, one, Report.NO_LOSS)).isEmpty();
            assertThat(unreported(one, Map.of(), Report.NO_LOSS)).hasSize(kind == Fact.Kind.INVALID_WRITE ? 0 : 1);
            assertThat(unreported(one, Map.of(), ANY_LOSS)).isEmpty();
            assertThat(unreported(Map.of(), one, ANY_LOSS)).hasSize(1);
            assertThat(unreported(one, Map.of(READ.as(kind), "v2"), ANY_LOSS)).hasSize(1);
        }
    }

    @Test
    void aReportedLossIsAcceptedOnlyWhileItLasts() {
        Map<Fact, String> whole = Map.of(READ, "v1");
        Comparison comparison = new Comparison();
        assertThat(comparison.unreported(whole, Map.of(), ANY_LOSS)).isEmpty();
        assertThat(comparison.unreported(whole, Map.of(), Report.NO_LOSS)).isEmpty();
        assertThat(comparison.unreported(whole, Map.of(READ, "v2"), Report.NO_LOSS))
                .hasSize(1);
        assertThat(comparison.unreported(whole, whole, Report.NO_LOSS)).isEmpty();
        assertThat(comparison.unreported(whole, Map.of(), Report.NO_LOSS)).hasSize(1);
    }

    @Test
    void aCountMustCoverEveryLostWriteSet() {
        Map<Fact, String> whole = Map.of(
                new Fact(Fact.Kind.WRITE, new Height(3, 0), "secret", "k1"), "v1",
                new Fact(Fact.Kind.WRITE, new Height(3, 0), "secret", "k2"), "v2",
                new Fact(Fact.Kind.WRITE, new Height(3, 1), "secret", "k1"), "v3");
        Report two = new Report(difference -> false, 2);
        assertThat(unreported(whole, Map.of(), two)).isEmpty();
        assertThat(unreported(whole, Map.of(), new Report(difference -> false, 1)))
                .hasSize(3);
        assertThat(unreported(Map.of(READ, "v1"), Map.of(), two)).hasSize(1);
    }

    @Test
    void aNameCountsOnlyWithItsCollection() {
        String hash = Hex.of(Sha256.of(ByteString.copyFromUtf8("k1")));
        assertThat(Report.namesKey("relay/secret keyHash=" + hash, READ)).isTrue();
        assertThat(Report.namesKey("relay/secret keyHash=00\nrelay/other keyHash=" + hash, READ))
                .isFalse();
        assertThat(Report.namesSet("  3:1\trelay/secret", new Height(3, 1), "secret"))
                .isTrue();
        assertThat(Report.namesSet("13:1\trelay/secret\n3:1\trelay/other", new Height(3, 1), "secret"))
                .isFalse();
    }

    @Test
    void aPruningExcusesOnlyItsBlocksAndNoHistory() {
        Fact block = new Fact(Fact.Kind.BLOCK, Height.ofBlock(4), "", "");
        Map<Fact, String> whole = Map.of(block, "block", block.as(Fact.Kind.HISTORY), "v1");
        assertThat(unreported(whole, Map.of(), Report.NO_LOSS.orLackingBlocks(5)))
                .hasSize(1);
        assertThat(unreported(whole, Map.of(), Report.NO_LOSS.orLackingHistory(4)))
                .hasSize(2);
        assertThat(unreported(whole, Map.of(), Report.NO_LOSS.orLackingHistory(5)))
                .isEmpty();
    }

    @Test
    void theSubjectMayLackAStaleValueOfTheReferenceButNotACurrentOne() {
        Map<Fact, String> without = Map.of(READ, View.UNAVAILABLE, HASH, HASH_OF_V1);
        Map<Fact, String> stale = Map.of(READ, View.UNAVAILABLE, HASH, HASH_OF_V1, RANGE, "v0");
        Map<Fact, String> current = Map.of(READ, View.UNAVAILABLE, HASH, HASH_OF_V1, RANGE, "v1");
        assertThat(unreported(stale, without, Report.NO_LOSS)).isEmpty();
        assertThat(unreported(without, stale, Report.NO_LOSS)).hasSize(1);
        assertThat(unreported(stale, Map.of(READ, "v0", HASH, HASH_OF_V1), Report.NO_LOSS))
                .hasSize(1);
        assertThat(unreported(current, Map.of(READ, "v1", HASH, HASH_OF_V1, RANGE, "v1"), Report.NO_LOSS))
                .isEmpty();
        assertThat(unreported(current, without, Report.NO_LOSS)).hasSize(1);
    }
}
