package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.repair.SetAsideLedgers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAsideLedgersTest {
    @TempDir
    Path root;

    @Test
    void aRepairAndAnErasureMayBothDeleteTheReplacedDatabase() throws IOException {
        DamagedLedger ledger = new DamagedLedger(root.resolve("data"));
        Path folder = Files.createDirectories(ledger.database().getParent());
        try (IndexedChannel whole = new IndexedChannel(folder)) {
            whole.channel.chain.sync();
        }
        Path replaced = Files.move(ledger.copyTo(root.resolve("copy")).database(), folder.resolve("replaced-1"));
        for (int number = 0; number < 500; number++) {
            Files.createFile(replaced.resolve("other-" + number));
        }

        List<String> obstacle = ledger.open(open -> {
            try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
                CompletableFuture<Void> begun = new CompletableFuture<>();
                Future<Path> repair = thread.submit(() -> {
                    begun.complete(null);
                    new SetAsideLedgers(ledger.data(), NAME).deleteRepaired(open);
                    return replaced;
                });
                begun.join();
                List<String> erasure = new SetAsideLedgers(ledger.data(), NAME)
                        .erase(Optional.of(open), new OldCopies.Purges(1, OldCopies.Order.SCHEDULED, false))
                        .obstacles();
                assertThat(repair).succeedsWithin(Duration.ofMinutes(1));
                return erasure;
            }
        });

        assertThat(obstacle).isEmpty();
        assertThat(replaced).doesNotExist();
    }
}
