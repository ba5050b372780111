package dev.grapevine.data;

import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.proto.time.Workers;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves a scope some seconds after it has changed, and when the node stops; events excepted. */
final class ScopeSaver {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** Large scopes are saved less often, so that the disk is there for the ledger. */
    private static final long BYTES_PER_SECOND = 1 << 20;

    private final Logger log = LoggerFactory.getLogger(ScopeSaver.class);
    private final Scope scope;
    private final Scheduler scheduler;
    private final Workers workers;
    private final DataStorage storage;
    private final EntryStore store;
    private final Alarm alarm;
    private boolean changed;
    private boolean busy;
    private boolean stopped;

    ScopeSaver(Scope scope, DataPorts ports, EntryStore store) {
        this.scope = scope;
        this.scheduler = ports.scheduler();
        this.workers = ports.workers();
        this.storage = ports.storage();
        this.store = store;
        this.alarm = new Alarm(scheduler);
    }

    /** Reads what was saved; nothing is saved before that is done. */
    void load(Consumer<List<DataEntries>> reader) {
        busy = true;
        workers.submit(() -> storage.load(scope), (saved, failure) -> {
            busy = false;
            if (failure != null) {
                log.warn("Cannot read saved shared data; other members will supply it: scope={}", scope, failure);
            }
            reader.accept(saved == null ? List.of() : saved);
            arm();
        });
    }

    void changed() {
        changed = true;
        arm();
    }

    private void arm() {
        if (changed && !busy && stopped) {
            save();
        } else if (changed && !busy && !alarm.isSet()) {
            // All members have heard of the change now. Those that share a machine must not write at the same time.
            Duration spread = Duration.ofNanos(scheduler.random().nextLong(PAUSE.toNanos()));
            alarm.set(PAUSE.plusSeconds(store.bytes() / BYTES_PER_SECOND).plus(spread), this::save);
        }
    }

    private void save() {
        changed = false;
        busy = true;
        List<DataEntries> entries = MessagePacker.of(scope, store.lasting(), true).stream()
                .map(DataEntries.Builder::build)
                .toList();
        workers.submit(
                () -> {
                    storage.save(scope, entries);
                    return true;
                },
                (saved, failure) -> {
                    busy = false;
                    if (failure != null) {
                        log.warn("Cannot save shared data; other members still have it: scope={}", scope, failure);
                        changed |= !stopped;
                    }
                    arm();
                });
    }

    /** Saves the unsaved changes as soon as a running save has ended. */
    void stop() {
        alarm.cancel();
        stopped = true;
        arm();
    }
}
