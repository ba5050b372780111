package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.PkiId;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the first version offered to programs and later ones call otherwise. */
@SuppressWarnings("deprecation")
@Timeout(60)
@Tag("system")
class DeprecatedCallsTest {
    @Test
    void goOnWorking(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            GossipPeer peer = network.startMembers(1).get(0);

            Runnable silence = peer.accept(message -> true, Runnable::run, message -> {});
            silence.run();

            assertThat(PkiId.fromHex(peer.pkiId().hex())).isEqualTo(peer.pkiId());
            assertThat(peer.failures().join()).isEmpty();
        }
    }
}
