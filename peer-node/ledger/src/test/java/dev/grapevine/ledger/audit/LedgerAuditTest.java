package dev.grapevine.ledger.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainAudit;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;

class LedgerAuditTest {
    private static final int TRANSACTIONS = 40;

    @AutoClose
    private final BlockStore store;

    private final LedgerAudit audit;
    private final long last;

    LedgerAuditTest(@TempDir Path directory) {
        store = BlockStore.open(HandmadeChannel.NAME, directory.resolve("chain"));
        RocksStateStore state = new RocksStateStore(store);
        HandmadeChannel channel = new HandmadeChannel(state, StateDatabase.LEVELDB).with("shop");
        last = channel.commit(IntStream.range(0, TRANSACTIONS)
                        .mapToObj(key -> channel.endorsed(
                                "shop", ChaincodeChanges.of("shop").write("k" + key, "v")))
                        .toArray(Envelope[]::new))
                .number();
        audit = new LedgerAudit(HandmadeChannel.NAME, new Chain(store), state);
    }

    private long bytesRead(AuditPosition from, Consumer<AuditPosition> reached) throws IOException {
        Pace pace = new Pace(0, Progress.NONE);
        assertThat(audit.run(pace, from, reached)).isEmpty();
        return pace.bytes();
    }

    private List<AuditPosition> steps(AuditPosition from) throws IOException {
        List<AuditPosition> steps = new ArrayList<>();
        bytesRead(from, steps::add);
        return steps;
    }

    @Test
    void resumesAtEveryPositionWithExactlyTheRemainingSteps() throws IOException {
        List<AuditPosition> all = steps(AuditPosition.START);
        assertThat(all).hasSizeGreaterThan((int) last + 5).endsWith(new AuditPosition(0, last + 1));

        for (int done = 1; done <= all.size(); done++) {
            assertThat(steps(all.get(done - 1))).isEqualTo(all.subList(done, all.size()));
        }
    }

    @Test
    void aMarkOfDamageIsRemovedOnlyByAWholeRun() throws IOException {
        List<AuditPosition> all = steps(AuditPosition.START);
        store.markDamaged("Input/output error");

        assertThat(steps(new AuditPosition(0, last))).isEqualTo(all);
        assertThat(store.conditions().has(Condition.DAMAGED)).isFalse();
    }

    @Test
    void theRateLimitCountsWhatTheLookupsRead() throws IOException {
        store.run(RocksTables::flush);
        long ids = store.use(open -> open.db().getPropertiesOfAllTables(open.of(Table.IDS))).values().stream()
                .mapToLong(file -> file.getDataSize())
                .sum();

        long cold = bytesRead(new AuditPosition(0, last), position -> {});
        long cached = bytesRead(new AuditPosition(0, last), position -> {});

        assertThat(cold - cached).isGreaterThanOrEqualTo(ids);
    }

    @Test
    void aTransactionCostsOneLookup() {
        long lookups = store.use(open -> {
            open.db().setPerfLevel(PerfLevel.ENABLE_COUNT);
            open.db().getPerfContext().reset();
            new ChainAudit(store).check(last);
            return open.db().getPerfContext().getFromMemtableCount();
        });

        assertThat(lookups).isBetween((long) TRANSACTIONS, 2L * TRANSACTIONS - 1);
    }
}
