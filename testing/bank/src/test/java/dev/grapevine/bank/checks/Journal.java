package dev.grapevine.bank.checks;

import java.util.ArrayList;
import java.util.List;

/** The observations of a run, in the order in which they were made. Each kind of observation is a record class. Thread-safe. */
public final class Journal {
    private final List<Record> entries = new ArrayList<>();

    public synchronized Journal add(Record... observations) {
        entries.addAll(List.of(observations));
        return this;
    }

    public synchronized <T extends Record> List<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns a copy that stays unchanged while the workload continues. */
    public synchronized Journal copy() {
        return new Journal().add(entries.toArray(Record[]::new));
    }
}
