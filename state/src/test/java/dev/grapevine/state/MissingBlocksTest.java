package dev.grapevine.state;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MissingBlocksTest {
    @Test
    void runsCoverExactlyWhatIsNotHere() {
        forAll(inputs -> {
            int first = inputs.integer(0, 1000);
            int length = inputs.integer(0, 100);
            Set<Integer> here = inputs.set(() -> inputs.integer(0, 1200));
            int from = inputs.integer(0, 1200);
            int more = inputs.integer(0, 50);
            MissingBlocks missing = new MissingBlocks(first, length);
            here.forEach(missing::without);
            missing.without(new BlockRange(from, from + more));

            Set<Long> expected = new TreeSet<>();
            for (long number = first; number < first + length; number++) {
                if (!here.contains((int) number) && (number < from || number > from + more)) {
                    expected.add(number);
                }
            }
            Set<Long> covered = new TreeSet<>();
            for (Optional<BlockRange> run = missing.firstRun(); run.isPresent(); run = missing.firstRun()) {
                for (long number = run.get().first(); number <= run.get().last(); number++) {
                    assertThat(covered.add(number)).isTrue();
                }
                missing.without(run.get());
            }

            assertThat(covered).isEqualTo(expected);
        });
    }

    @Test
    void aRangeWithoutEndTakesAllThatFollows() {
        for (int length = 1; length <= 100; length++) {
            MissingBlocks missing = new MissingBlocks(5, length);

            missing.without(new BlockRange(6, -1));

            assertThat(missing.firstRun()).contains(new BlockRange(5, 5));
        }
    }
}
