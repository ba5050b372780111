package dev.grapevine.ledger.statedb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.StoreView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * The memory that a ledger takes does not grow with its state. {@code -Dgrapevine.keys=10000000 -Dtest.jvm.arguments=-Xmx512m} tries ten million
 * keys with a heap of 512 MB.
 */
@EnabledOnOs(OS.LINUX)
class LargeStateTest {
    private static final int KEYS = Integer.getInteger("grapevine.keys", 20_000);
    private static final int IN_TRANSACTION = 1000;
    private static final String VALUE = "v".repeat(100);
    /** Outside the heap: the database's caches and buffers, and the virtual machine itself. */
    private static final long MOST_OUTSIDE = 450L << 20;

    @Test
    void fitsTheMemoryWhateverItsSize() throws IOException {
        try (StateStore store = RocksStateStore.temporary(HandmadeChannel.NAME)) {
            HandmadeChannel channel = new HandmadeChannel(store, StateDatabase.LEVELDB).with("assets");
            for (int written = 0; written < KEYS; written += IN_TRANSACTION) {
                ChaincodeChanges changes = ChaincodeChanges.of("assets");
                for (int index = written; index < written + IN_TRANSACTION; index++) {
                    changes.write(key(index), VALUE);
                }
                assertThat(channel.codes(channel.endorsed("assets", changes))).containsExactly(TxValidationCode.VALID);
                assertThat(outsideTheHeap()).as("bytes with %d keys", written).isLessThan(MOST_OUTSIDE);
            }

            assertThat(channel.entry("assets", key(KEYS / 2))).isNotNull();
            AtomicLong entries = new AtomicLong();
            try (StoreView view = store.view()) {
                view.entries(entry -> entries.incrementAndGet());
            }
            assertThat(entries.get()).isGreaterThan(KEYS);
            assertThat(outsideTheHeap()).isLessThan(MOST_OUTSIDE);
        }
    }

    /** All over the key space, and each another one. */
    private static String key(int index) {
        return Long.toHexString(index * 0x9E3779B97F4A7C15L);
    }

    private static long outsideTheHeap() throws IOException {
        String resident = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .orElseThrow();
        return (Long.parseLong(resident.replaceAll("\\D", "")) << 10)
                - Runtime.getRuntime().totalMemory();
    }
}
