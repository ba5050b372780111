package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.proto.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyncedRepairTest {
    @Test
    void theNewDatabaseIsInSyncedTablesAndEachStepOfTheExchangeIsSynced(@TempDir Path data) throws Exception {
        DamagedLedger ledger = new DamagedLedger(data);
        Path folder = Files.createDirectories(data.resolve("ledgers").resolve(NAME.name()));
        try (PrivateDataChannel channel = new PrivateDataChannel(folder, 1000)) {
            channel.write("ours", PrivateDataChannel.SECRET);
            channel.chain.sync();
            channel.chain.run(RocksTables::flush);
        }
        Files.delete(FileDamage.kindsIn(ledger.database()).get("state").get(0));

        // The directory is synced after the decision, each of the three moves, and the removal of the old marks.
        assertThat(Syncs.during(folder, () -> ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE)))
                .endsWith("repair", "", "", "", "", "");

        assertThat(FileDamage.kindsIn(ledger.database()).get("log"))
                .allSatisfy(log -> assertThat(log).isEmptyFile());
        // The flush numbers its tables before its blob file. A compaction may follow, which syncs its table and then
        // truncates it to the same length, and ext4 shows that table's last page as dirty again.
        Path lastFlushed = FileDamage.kindsIn(ledger.database()).get("blob").get(0);
        assertThat(Syncs.unsynced(ledger.database(), ".*\\.(sst|blob)"))
                .allSatisfy(dirty -> assertThat(dirty).isGreaterThan(lastFlushed));
    }
}
