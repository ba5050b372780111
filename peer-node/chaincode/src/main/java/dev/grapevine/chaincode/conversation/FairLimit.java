package dev.grapevine.chaincode.conversation;

import dev.grapevine.proto.memory.Charge;
import java.util.HashMap;
import java.util.Map;

/**
 * A limit that several users share so that none can take it all: a user may hold only so many times what is still free. Switches share
 * their buffers in this way ("dynamic thresholds"). Safe from any thread.
 */
public final class FairLimit {
    private final long capacity;
    private final int ratio;
    private final Map<Object, Long> held = new HashMap<>();
    private long total;

    /** @param ratio of what one user holds to what is free; with 1 a user can take about half of the capacity, with 4 four fifths */
    public FairLimit(long capacity, int ratio) {
        this.capacity = capacity;
        this.ratio = ratio;
    }

    /** Takes an amount for a user; false if the user would hold too much. */
    public synchronized boolean take(Object user, long amount) {
        long free = capacity - total;
        if (amount > free || held.getOrDefault(user, 0L) + amount > ratio * free) {
            return false;
        }
        held.merge(user, amount, Long::sum);
        total += amount;
        return true;
    }

    /** Takes bytes for a user and adds them to a charge. Returns false, and takes nothing, if either has no room. */
    public boolean take(Object user, long bytes, Charge charge) {
        if (!take(user, bytes)) {
            charge.countRefusal();
            return false;
        }
        boolean charged = charge.tryAdd(bytes);
        if (!charged) {
            give(user, bytes);
        }
        return charged;
    }

    /** Gives back an amount that a user has taken. */
    public synchronized void give(Object user, long amount) {
        held.computeIfPresent(user, (same, before) -> before == amount ? null : before - amount);
        total -= amount;
    }

    /** The amount that all users hold together. */
    public synchronized long total() {
        return total;
    }
}
