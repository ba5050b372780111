package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator moves a ledger, or only its database, and joins the channel again. */
class MovedLedgerTest {
    private static final ChannelId CHANNEL = RecordedChain.CHANNEL;

    @TempDir
    private Path root;

    private LedgerDirectory ledgers;
    private Path directory;

    @BeforeEach
    void create() throws IOException {
        ledgers = LedgerDirectory.open(root, Meters.NONE);
        directory = root.resolve(CHANNEL.name());
        join();
    }

    @AfterEach
    void close() {
        ledgers.close();
    }

    private void join() throws IOException {
        ledgers.create(CHANNEL, RecordedChain.blocks().get(0).toByteString());
    }

    @Test
    void aJoinReplacesADatabaseThatWasMovedAwayAndForgetsItsNotes() throws IOException {
        Files.write(directory.resolve("height"), Keys.number(30));
        ledgers.leave(CHANNEL);
        Files.move(directory.resolve("chain"), directory.resolve("chain.old"));

        join();

        assertThat(ledgers.joined()).containsExactly(CHANNEL);
        assertThat(ledgers.height(CHANNEL)).isOne();
        assertThat(root.resolve(CHANNEL + "~1/chain.old/CURRENT")).exists();
    }

    @Test
    void aRenamedLedgerIsNoChannelEvenIfItIsDamaged() throws IOException {
        Files.delete(directory.resolve("chain/CURRENT"));
        Files.move(directory, root.resolve(CHANNEL + ".old"));

        assertThat(ledgers.joined()).isEmpty();
    }

    @Test
    void theFirstBlockNamesTheChannelOfALedgerThatAnEarlierVersionCreated() throws IOException {
        Files.delete(directory.resolve("+" + CHANNEL));
        Path renamed = Files.move(directory, root.resolve("copy"));
        assertThat(ledgers.joined()).isEmpty();

        Files.move(renamed, directory);

        assertThat(ledgers.joined()).containsExactly(CHANNEL);
        assertThat(directory.resolve("+" + CHANNEL)).exists();
    }
}
