package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockLedgerContractTest {
    private final FaultyLedger ledger = new FaultyLedger();

    @Test
    void theShippedLedgersKeepIt(@TempDir Path directory) {
        assertThatCode(() -> BlockLedgerContract.check(new MemoryLedger())).doesNotThrowAnyException();
        assertThatCode(() -> BlockLedgerContract.checkDurable(() -> FileLedger.open(directory)))
                .doesNotThrowAnyException();
    }

    @Test
    void findsALedgerThatIsNotDurable() {
        assertThatThrownBy(() -> BlockLedgerContract.checkDurable(MemoryLedger::new))
                .hasMessageContaining("after the ledger was reopened, but is 0");
    }

    @Test
    void findsALedgerThatStoresPartOfABatch() {
        ledger.appending = blocks -> ledger.stored.append(blocks.subList(0, 1));
        assertThatThrownBy(() -> BlockLedgerContract.check(ledger)).hasMessageStartingWith("height() must be 1025");
    }

    @Test
    void findsAColumnThatTruncates() {
        ledger.reading = number -> ledger.stored
                .read(number)
                .substring(0, Math.min(65_535, ledger.stored.read(number).size()));
        assertThatThrownBy(() -> BlockLedgerContract.check(ledger)).hasMessageEndingWith("block 1025 differs");
    }

    @Test
    void findsALedgerThatIsBoundToAThread() {
        Map<Thread, BlockLedger> sessions = Map.of(Thread.currentThread(), ledger.stored);
        ledger.appending = blocks -> sessions.get(Thread.currentThread()).append(blocks);
        assertThatThrownBy(() -> BlockLedgerContract.check(ledger)).hasRootCauseInstanceOf(NullPointerException.class);
    }
}
