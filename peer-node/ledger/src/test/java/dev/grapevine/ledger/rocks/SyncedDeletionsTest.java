package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A power cut does not bring back what a verification or a repair has reported as gone. */
class SyncedDeletionsTest {
    @TempDir
    private Path channel;

    @Test
    void aClearedMarkOfDamageStaysAway() throws Exception {
        DamageMark mark = new DamageMark(LedgerFile.DATABASE.in(channel), new Conditions(new ChannelId("shop")));
        assertThat(mark.set("a bad sector")).isTrue();

        assertThat(Syncs.during(channel, () -> mark.clear(mark.count()))).containsExactly("");
    }

    @Test
    void aReplacedDatabaseStaysDeleted() throws Exception {
        Path replaced = Files.createDirectory(channel.resolve("replaced-1"));

        assertThat(Syncs.during(channel, () -> Replacement.delete(replaced))).containsExactly("");
    }
}
