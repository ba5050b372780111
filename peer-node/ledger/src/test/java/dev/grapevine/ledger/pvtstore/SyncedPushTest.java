package dev.grapevine.ledger.pvtstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyncedPushTest {
    @Test
    void aPushIsAcknowledgedOnlyWhenTheTransientStoreIsSynced(@TempDir Path root) throws IOException {
        try (PrivateDataChannel channel = new PrivateDataChannel(root, 1000)) {
            assertThat(channel.push("transaction", "ours", PrivateDataChannel.SECRET.toByteString())
                            .isAccepted())
                    .isTrue();

            assertThat(Syncs.unsynced(root, "\\d+\\.log")).isEmpty();
            // RocksDB also has a buffer of its own.
            try (Stream<Path> files = Files.list(root.resolve("chain"))) {
                assertThat(files.filter(file -> file.toString().endsWith(".log")))
                        .anySatisfy(log -> assertThat(log)
                                .content(StandardCharsets.ISO_8859_1)
                                .contains("secret"));
            }
        }
    }
}
