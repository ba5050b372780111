package dev.grapevine.services.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.RecordedLedger;
import java.io.IOException;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are refused, with the words of a Go peer. */
class SnapshotServiceTest {
    @AutoClose
    private RecordedLedger ledger;

    private Loopback loopback;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        ledger = RecordedLedger.withoutState(folder);
        LedgerOperations none =
                new LedgerOperations((wanted, progress) -> OperationReport.getDefaultInstance(), Runnable::run);
        loopback = new Loopback(new SnapshotService(ledger.channels, ledger.admin(none), ledger.peer));
    }

    @AfterEach
    void close() {
        loopback.close();
    }

    @Test
    void onlyAdministratorsAskForSnapshots() {
        assertRefused("member", RecordedLedger.NAME, "policy [Admins]");
        assertRefused("", RecordedLedger.NAME, "missing signature header");
    }

    @Test
    void aRequestNamesAChannelWhoseStateIsHere() {
        assertRefused("admin", "", "missing channel ID");
        assertRefused("admin", "other", "cannot find ledger for channel other");

        SignedSnapshotRequest request = request("admin", RecordedLedger.NAME);
        SnapshotGrpc.SnapshotBlockingStub node = SnapshotGrpc.newBlockingStub(loopback.channel());
        assertThatThrownBy(() -> node.generate(request))
                .hasMessageStartingWith("UNKNOWN")
                .hasMessageContainingAll("block 0 cannot be validated", "No snapshot can be taken");
        assertThat(node.queryPendings(request).getBlockNumbersList()).isEmpty();
    }

    private static SignedSnapshotRequest request(String caller, String channel) {
        return SignedSnapshotRequest.newBuilder()
                .setRequest(SnapshotRequest.newBuilder()
                        .setSignatureHeader(SignatureHeader.newBuilder().setCreator(ByteString.copyFromUtf8(caller)))
                        .setChannelId(channel)
                        .build()
                        .toByteString())
                .build();
    }

    private void assertRefused(String caller, String channel, String why) {
        SignedSnapshotRequest request = request(caller, channel);
        SnapshotGrpc.SnapshotBlockingStub node = SnapshotGrpc.newBlockingStub(loopback.channel());
        assertThatThrownBy(() -> node.generate(request))
                .hasMessageStartingWith("UNKNOWN")
                .hasMessageContaining(why);
        assertThatThrownBy(() -> node.cancel(request)).hasMessageContaining(why);
        assertThatThrownBy(() -> node.queryPendings(request)).hasMessageContaining(why);
    }
}
