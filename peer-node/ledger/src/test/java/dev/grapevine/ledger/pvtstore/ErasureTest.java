package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.rocks.RocksTables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Purged and expired private data leaves the files. */
class ErasureTest {
    private static final KVRWSet MARKED = set("marked-key", "marked-value", "other-key", "other-value");

    @TempDir
    Path folder;

    private PrivateDataChannel channel;

    @BeforeEach
    void open() {
        channel = new PrivateDataChannel(folder, 1000);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    private String files() throws IOException {
        channel.chain.sync();
        String all = String.join("", DatabaseFiles.read(folder).values());
        return Pattern.compile("(marked|other)-(key|value)")
                .matcher(all)
                .results()
                .map(MatchResult::group)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private void writeTables() {
        channel.chain.run(RocksTables::flush);
    }

    @Test
    @Tag("private-data-purge")
    void anHourAfterAPurgeNeitherKeyNorValueIsInAnyFile() throws IOException {
        channel.write("ours", MARKED);
        writeTables();
        channel.write("ours", set("marked-key", "marked-value again"));
        channel.push("never ordered", "ours", MARKED.toByteString());
        channel.purge("ours", "marked-key");
        assertThat(files()).contains("marked-key marked-value");

        channel.pass(Duration.ofMinutes(61));

        assertThat(files()).isEqualTo("other-key other-value");
        assertThat(channel.read("ours", "other-key")).startsWith("other-value");
    }

    @Test
    void aRecentPushThatWritesThePurgedKeyAnewSurvivesOneErasure() {
        channel.pass(Duration.ofMinutes(50));
        Proposed anew = channel.propose(basic().writePrivate("ours", MARKED));
        channel.push(anew.id(), "ours", MARKED.toByteString());
        channel.purge("ours", "marked-key");
        channel.pass(Duration.ofMinutes(11));

        channel.commit(anew);

        assertThat(channel.read("ours", "marked-key")).startsWith("marked-value");
    }

    @Test
    void anErasureThatIsDueIsDoneAtTheNextStart() throws IOException {
        channel.write("ours", MARKED);
        channel.purge("ours", "marked-key");
        channel.chain.sync();
        channel.close();

        open();

        assertThat(files()).isEqualTo("other-key other-value");
    }

    @Test
    void aDayAfterItsExpiryASetIsInNoFile() throws IOException {
        channel.passUntil(channel.write("short", MARKED).block() + 3);
        writeTables();
        channel.passUntil(channel.height());

        channel.pass(Duration.ofHours(24));

        assertThat(files()).isEmpty();
    }
}
