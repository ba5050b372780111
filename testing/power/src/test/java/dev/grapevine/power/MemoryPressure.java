package dev.grapevine.power;

import dev.grapevine.ledger.rocks.RocksTables;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Flushes each memtable as soon as it is worth it, as a peer does that is short of memory. RocksDB then switches its WAL in the midst of writes. */
final class MemoryPressure implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    MemoryPressure() {
        var unused = thread.scheduleWithFixedDelay(RocksTables::flushAll, 0, 2, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
