package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.lifecycle.Conditions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mark that a power cut brought back would make a sound channel unready. */
class ClearedMarksTest {
    @TempDir
    Path directory;

    @Test
    void theMarkOfDamageIsRemovedDurably() throws Exception {
        DamageMark mark = new DamageMark(directory.resolve("chain"), new Conditions(TestChain.CHANNEL));
        mark.set("a table is missing");

        assertThat(Syncs.during(directory, () -> mark.clear(mark.count()))).containsExactly("");
    }

    @Test
    void theHeightBeforeARollbackIsRemovedDurably() throws Exception {
        PreResetHeight height = new PreResetHeight(directory);
        height.raise(9);

        assertThat(Syncs.during(directory, height::delete)).containsExactly("");
    }
}
