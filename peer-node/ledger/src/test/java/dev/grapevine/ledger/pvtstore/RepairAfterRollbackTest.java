package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The blob files keep the blocks that a rollback has removed. These continue the hash chain as well as the blocks that have replaced them. */
@Tag("slow")
@Tag("full")
class RepairAfterRollbackTest {
    private static final int COMMON = 3;

    @TempDir
    private Path root;

    private DamagedLedger ledger;
    private PrivateDataChannel channel;
    private final List<ByteString> blocks = new ArrayList<>();

    @BeforeEach
    void writeTheFirstHistory() throws IOException {
        ledger = new DamagedLedger(root);
        channel =
                new PrivateDataChannel(Files.createDirectories(ledger.database().getParent()), 1000);
        channel.write("ours", set("purged", DamagedLedger.PURGED, "spared", "beside the purged key"));
        channel.write("ours", set("k", "removed"));
        channel.purge("ours", "purged");
    }

    /** Each opening of the ledger flushes it. */
    private void rollBack() {
        channel.chain.run(RocksTables::flush);
        channel.rollBack(COMMON);
        channel.chain.run(RocksTables::flush);
    }

    private void changeTheHistory() {
        rollBack();
        channel.write("ours", set("k", "new"));
        channel.write("ours", set("l", "newer"));
    }

    private void close() {
        for (long number = 0; number < channel.height(); number++) {
            blocks.add(channel.chain.block(number).orElseThrow());
        }
        channel.chain.sync();
        channel.close();
    }

    private void deleteNewest(String kind) throws IOException {
        List<Path> files = FileDamage.kindsIn(ledger.database()).get(kind);
        Files.delete(files.get(files.size() - 1));
    }

    private Block fetch(BlockSupply.Wanted wanted) throws IOException {
        return Optional.of(DamagedLedger.parse(blocks.get((int) wanted.number())))
                .filter(wanted.fits())
                .orElseThrow(() -> new IOException("its block does not fit"));
    }

    private RepairOutcome repairToTheSameBlocks(BlockSupply supply) throws IOException {
        RepairOutcome outcome = ledger.repair(Beginning.GENESIS, supply, Progress.NONE);
        long recorded = new HeightMark(ledger.database()).read().height();
        assertThat(ledger.<List<ByteString>>open(open -> open.chain().blocks(0, open.height() - 1, 1 << 20)))
                .map(ByteString::hashCode)
                .isEqualTo(blocks.stream().map(ByteString::hashCode).toList());
        assertThat(outcome.changesResults()).isFalse();
        assertThat(recorded).isEqualTo(blocks.size());
        return outcome;
    }

    @Test
    void aLostWalDoesNotBringTheRemovedBlocksBack() throws IOException {
        changeTheHistory();
        close();
        deleteNewest("log");

        assertThatThrownBy(() -> ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE))
                .hasMessageStartingWith("block 3 is damaged or lost");
        repairToTheSameBlocks(this::fetch);
    }

    @Test
    void aLostBlobFileDoesNotBringThemBackLongAfterTheRollback() throws IOException {
        changeTheHistory();
        channel.chain.run(open -> {
            open.flush();
            open.db().compactRange(open.of(Table.NOTES));
            open.db().compactRange(open.of(Table.HASHES));
        });
        close();
        deleteNewest("blob");

        repairToTheSameBlocks(this::fetch);
    }

    @Test
    void removedBlocksDoNotDecideWhichBlocksAreFetched() throws IOException {
        channel.passUntil(8);
        changeTheHistory();
        channel.chain.run(open -> {
            open.flush();
            open.db().compactRange(open.of(Table.NOTES));
        });
        channel.write("ours", set("m", "newest"));
        close();
        deleteNewest("log");

        repairToTheSameBlocks(this::fetch);
    }

    @Test
    void intactBlocksOfTheNewHistoryNeedNoOtherNodeAndARemovedPurgeStillCounts() throws IOException {
        changeTheHistory();
        channel.chain.run(RocksTables::flush);
        close();
        deleteNewest("state");

        assertThat(repairToTheSameBlocks(BlockSupply.NONE).privateData().missing())
                .isZero();
    }

    @Test
    void aRemovedPurgeSparesTheValuesOfTheNewHistory() throws IOException {
        channel.passUntil(6);
        channel.purge("ours", "l");
        changeTheHistory();
        channel.chain.run(RocksTables::flush);
        close();
        deleteNewest("state");

        repairToTheSameBlocks(BlockSupply.NONE);

        try (PrivateDataChannel repaired =
                new PrivateDataChannel(ledger.database().getParent(), 1000)) {
            assertThat(repaired.read("ours", "l")).isEqualTo("newer@4:0");
        }
    }

    @Test
    void blocksThatHaveReturnedNeedNoOtherNode() throws IOException {
        var removed = List.copyOf(channel.blocks.subList(COMMON - 1, channel.blocks.size()));
        rollBack();
        removed.forEach(channel::commit);
        channel.chain.run(RocksTables::flush);
        close();
        deleteNewest("state");

        repairToTheSameBlocks(BlockSupply.NONE);
    }
}
