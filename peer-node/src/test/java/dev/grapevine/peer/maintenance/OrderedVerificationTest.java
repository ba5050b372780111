package dev.grapevine.peer.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderedVerificationTest {
    @Test
    void theOrderSurvivesAPowerCut(@TempDir Path data) throws Exception {
        ChannelId channel = new ChannelId("shop");
        Files.createFile(LedgerFile.VERIFIED.in(Files.createDirectories(data.resolve("ledgers/shop"))));

        assertThat(Syncs.during(data, () -> PeerVerification.order(data, channel)))
                .containsExactly("ledgers/shop");
    }
}
