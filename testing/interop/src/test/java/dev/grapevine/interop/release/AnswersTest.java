package dev.grapevine.interop.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnswersTest {
    private final Answers before = new Answers();
    private final Answers now = new Answers();

    @Test
    void whatWasNotAskedIsNeverUnchanged(@TempDir Path folder) throws IOException {
        before.notAsked("a: never", "no key");
        now.notAsked("a: never", "no key");
        before.put("a: forgotten", "VALID");
        now.put("a: new", "VALID");
        before.put("a: with\ta tab", "VALID");
        now.put("a: with\ta tab", "VALID");
        before.write(folder.resolve("file"));

        Answers.Comparison comparison = now.since(Answers.read(folder.resolve("file")));

        assertThat(comparison.unchanged()).isEqualTo(1);
        assertThat(comparison.changed()).isEmpty();
        assertThat(comparison.open().values())
                .containsExactlyInAnyOrder(List.of("a: never"), List.of("a: forgotten"), List.of("a: new"));
        assertThat(comparison.lost()).isEqualTo(1);
    }

    @Test
    void aHashIsAChangeOnlyUntilItsChainHasParted() {
        for (String question : List.of("a: 1", "a: 2", "b: 1")) {
            before.putCumulative(question, "00");
            now.putCumulative(question, "11");
        }
        before.put("a: 3", "VALID");
        now.put("a: 3", "BAD_RWSET");

        Answers.Comparison comparison = now.since(before);

        assertThat(comparison.changed()).map(change -> change.substring(0, 4)).containsExactly("a: 1", "b: 1", "a: 3");
        assertThat(comparison.open().values()).containsExactly(List.of("a: 2 (so far)"));
        assertThat(comparison.unchanged()).isZero();
    }
}
