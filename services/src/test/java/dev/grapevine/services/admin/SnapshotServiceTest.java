package dev.grapevine.services.admin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.MemoryChannels;
import dev.grapevine.services.TestBlocks;
import java.io.IOException;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that are refused, with the words of a Go peer. */
class SnapshotServiceTest {
    private final MemoryChannels channels = new MemoryChannels(new MemoryChain("lab", TestBlocks.block(0)));
    private Loopback loopback;

    @BeforeEach
    void connect() throws IOException {
        loopback = new Loopback(new SnapshotService(channels, channels));
    }

    @AfterEach
    void close() {
        loopback.close();
    }

    @Test
    void onlyAdministratorsAskForSnapshots() {
        assertRefused("member", "lab", "policy [Admins]");
        assertRefused("", "lab", "missing signature header");
    }

    @Test
    void aRequestNamesAChannelWhoseStateIsHere() {
        assertRefused("admin", "", "missing channel ID");
        assertRefused("admin", "other", "cannot find ledger for channel other");
        assertRefused("admin", "lab", "nobody keeps a state of lab");
    }

    private void assertRefused(String caller, String channel, String why) {
        SignedSnapshotRequest request = SignedSnapshotRequest.newBuilder()
                .setRequest(SnapshotRequest.newBuilder()
                        .setSignatureHeader(SignatureHeader.newBuilder().setCreator(ByteString.copyFromUtf8(caller)))
                        .setChannelId(channel)
                        .build()
                        .toByteString())
                .build();
        SnapshotGrpc.SnapshotBlockingStub node = SnapshotGrpc.newBlockingStub(loopback.channel());
        assertThatThrownBy(() -> node.generate(request))
                .hasMessageStartingWith("UNKNOWN")
                .hasMessageContaining(why);
        assertThatThrownBy(() -> node.cancel(request)).hasMessageContaining(why);
        assertThatThrownBy(() -> node.queryPendings(request)).hasMessageContaining(why);
    }
}
