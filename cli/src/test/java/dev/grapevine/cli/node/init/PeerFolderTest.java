package dev.grapevine.cli.node.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.cli.console.CommandFailure;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerFolderTest {
    @Test
    void aWriteThatFailsLeavesNoFileBehind(@TempDir Path folder) {
        PeerFolder files = new PeerFolder();
        files.put("msp/keystore/key", ByteString.copyFromUtf8("secret"));
        files.put("tls", ByteString.copyFromUtf8("a file in the place of a folder"));
        files.put(PeerFolder.TLS_KEY, ByteString.copyFromUtf8("secret"));

        assertThatThrownBy(() -> files.writeTo(folder)).isInstanceOf(CommandFailure.class);

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theFilesAndTheirNamesAreSynced(@TempDir Path root) throws Exception {
        PeerFolder files = new PeerFolder();
        files.put(PeerFolder.TLS_KEY, ByteString.copyFromUtf8("secret"));

        assertThat(Syncs.during(root, () -> files.writeTo(root.resolve("peer"))))
                .contains("peer/tls/server.key", "peer/tls", "peer", "");
    }
}
