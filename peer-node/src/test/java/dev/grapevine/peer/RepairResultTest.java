package dev.grapevine.peer;

import static dev.grapevine.peer.TakenOverPeer.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.peer.maintenance.Repairs;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairedLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running peer deletes its damaged files only if the audit has shown that the new ledger has everything. */
@Tag("system")
@Tag("full")
class RepairResultTest {
    @TempDir
    private static Path template;

    @AutoClose
    private final TakenOverPeer recorded;

    RepairResultTest(@TempDir Path directory) throws IOException {
        recorded = TakenOverPeer.copyOf(template, directory);
    }

    @BeforeAll
    static void takeOver() throws IOException {
        TakenOverPeer.in(template).close();
    }

    private void damage() throws IOException {
        Files.delete(FileDamage.kindsIn(recorded.file(LedgerFile.DATABASE))
                .get("history")
                .get(0));
    }

    private static RepairedLedger repair(GossipPeer peer, RepairRequest.Builder request) {
        return peer.admin()
                .repair(request.setChannel(LAB.name()).build(), Progress.NONE)
                .join()
                .getLedgers(0);
    }

    @Test
    void aRepairEndsWithTheAuditAlthoughTheExchangeOfPrivateDataIsDisabled() throws IOException {
        recorded.set("peer.gossip.pvtData.enabled", false);
        try (GossipPeer peer = recorded.start()) {
            damage();

            RepairedLedger repaired = repair(peer, RepairRequest.newBuilder());

            assertThat(repaired.getFailure()).isEmpty();
            assertThat(repaired.getRebuilt()).isTrue();
            assertThat(repaired.getPrivateState().getPresent()).isPositive();
            assertThat(repaired.getKeptList()).isEmpty();
        }
    }

    @Test
    void theFilesThatHaveTheBlocksBeforeASnapshotOutlastEveryRepair() throws IOException {
        try (GossipPeer peer = recorded.start()) {
            Path snapshot = peer.admin().snapshot(LAB).join();
            damage();

            RepairedLedger repaired = repair(peer, RepairRequest.newBuilder().setSnapshot(snapshot.toString()));

            assertThat(repaired.getDropped()).isEqualTo("blocks 0 to 30 and the key history before block 31 are gone");
            assertThat(Repairs.isWhole(repaired)).isFalse();
            assertThat(repair(peer, RepairRequest.newBuilder()).getKeptList()).hasSize(1);

            Files.delete(FileDamage.kindsIn(recorded.file(LedgerFile.DATABASE))
                    .get("state")
                    .get(0));
            RepairedLedger again = repair(peer, RepairRequest.newBuilder().setSnapshot(snapshot.toString()));

            assertThat(again.getRebuilt()).isTrue();
            assertThat(Repairs.isWhole(again)).isTrue();
            assertThat(again.getKeptList()).containsAll(repaired.getKeptList());
        }
    }
}
