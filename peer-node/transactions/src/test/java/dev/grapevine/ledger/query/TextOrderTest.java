package dev.grapevine.ledger.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.icu.text.Collator;
import com.ibm.icu.util.ULocale;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.state.KeyOrder;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class TextOrderTest {
    /** Letters that differ at each level, contractions, expansions, marks, and characters without weight. */
    private static final List<String> PIECES = List.of(
            "a A á ª b l · æ ae ß ss и й \u0306 \u0301 \u0334 \u0f71 \u0f72 \u0f73 \u0f80 \u0fb2 \u0e40 \u0e01 中 가 \u1100 \u1161 あ ア ｱ \ufdfa \u0001 \ufffe \uffff 😀 𝐚 1 ¹ -"
                    .split(" ", -1));

    private static String random(Random random) {
        StringBuilder text = new StringBuilder();
        int first = random.nextInt(PIECES.size());
        random.ints(random.nextInt(4), 0, 4).forEach(next -> text.append(PIECES.get((first + next) % PIECES.size())));
        return text.toString();
    }

    private static int byKeys(String one, String other) {
        return Integer.signum(KeyOrder.BYTES.compare(SortKey.of(new Json.Text(one)), SortKey.of(new Json.Text(other))));
    }

    @Test
    void shortAndLongTextsKeepTheOrderOfIcu() {
        Collator icu = Collator.getInstance(ULocale.ROOT);
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String start = "x".repeat(round % 2 * 1_100) + random(random);
            String one = start + random(random);
            String other = start + random(random);
            int expected = Integer.signum(icu.getCollationKey(one).compareTo(icu.getCollationKey(other)));

            assertThat(Integer.signum(TextOrder.compare(one, other)))
                    .as("%s %s", one, other)
                    .isEqualTo(expected);
            assertThat(byKeys(one, other)).as("%s %s", one, other).isEqualTo(expected);
        }
    }

    /** ICU alone needs many minutes for the first of these runs. */
    @ParameterizedTest
    @ValueSource(strings = {"\u0f71", "\u0f73", "\u0f71\u0f72", "\u0301\u0f71"})
    void aLongRunOfMarksIsOrderedInLinearTime(String marks) {
        String run = marks.repeat(100_000 / marks.length());

        assertThat(TextOrder.compare("a" + run, "A" + run)).isNegative();
        assertThat(byKeys("a" + run, "b" + run)).isNegative();
    }

    @Test
    void aContractionReachesOverThirtyMarksAtMost() {
        String marks = "\u0334".repeat(29);

        assertThat(TextOrder.compare("и" + marks + "\u0306", "й" + marks)).isZero();
        assertThat(TextOrder.compare("и" + marks + "\u0334\u0306", "й" + marks + "\u0334"))
                .isNegative();
        assertThat(byKeys("и" + marks + "\u0334\u0306", "й" + marks + "\u0334")).isNegative();
    }
}
