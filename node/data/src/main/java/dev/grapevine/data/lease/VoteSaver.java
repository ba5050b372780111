package dev.grapevine.data.lease;

import dev.grapevine.data.DataPorts;
import dev.grapevine.proto.extension.LeaseVotes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a voter's state to its disk, and holds its messages back until that is done. It runs on the event loop. */
final class VoteSaver {
    private final Logger log = LoggerFactory.getLogger(VoteSaver.class);
    private final DataPorts ports;
    private final Supplier<LeaseVotes> state;
    private final Map<Object, Runnable> waiting = new LinkedHashMap<>();
    private boolean dirty;
    private boolean saving;

    VoteSaver(DataPorts ports, Supplier<LeaseVotes> state) {
        this.ports = ports;
        this.state = state;
    }

    void changed() {
        dirty = true;
        save();
    }

    /** Saves a change, and then runs a task as {@link #whenSaved} does. */
    void changed(Object key, Runnable task) {
        dirty = true;
        whenSaved(key, task);
    }

    /** Runs a task once all changes are durable, or never if the write fails. It replaces a waiting task of the same key. */
    void whenSaved(Object key, Runnable task) {
        waiting.put(key, task);
        save();
    }

    private void save() {
        if (saving) {
            return;
        }

        List<Runnable> tasks = List.copyOf(waiting.values());
        waiting.clear();
        if (!dirty) {
            tasks.forEach(Runnable::run);
            return;
        }
        LeaseVotes votes = state.get();
        dirty = false;
        saving = true;
        ports.workers()
                .submit(
                        () -> {
                            ports.storage().saveVotes(votes);
                            return true;
                        },
                        (saved, failure) -> {
                            saving = false;
                            boolean hasMore = dirty || !waiting.isEmpty();
                            if (failure == null) {
                                tasks.forEach(Runnable::run);
                            } else {
                                dirty = true;
                                log.warn("Cannot save a lease vote, so this node does not vote", failure);
                            }
                            if (hasMore) {
                                save();
                            }
                        });
    }
}
