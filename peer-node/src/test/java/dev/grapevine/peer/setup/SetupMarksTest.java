package dev.grapevine.peer.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetupMarksTest {
    @Test
    void aMarkAndItsNewDirectoryAreSynced(@TempDir Path root) throws Exception {
        assertThat(Syncs.during(root, () -> new SetupMarks(root).noteUnjoin(new ChannelId("shop"))))
                .containsExactly("", "setup-unjoined");
    }

    @Test
    void aClearedMarkStaysAway(@TempDir Path root) throws Exception {
        SetupMarks.Mark mark = new SetupMarks(root).unjoined(new ChannelId("shop"));
        mark.set();

        assertThat(Syncs.during(root, mark::clear)).containsExactly("setup-unjoined");
    }
}
