package dev.grapevine.chaincode.conversation;

import dev.grapevine.proto.memory.Charge;
import java.util.HashMap;
import java.util.Map;

/**
 * A limit that several users share so that none can take it all: a user may hold only as much as is still free. Switches share
 * their buffers in this way ("dynamic thresholds"). Safe from any thread.
 */
public final class FairLimit {
    private final long capacity;
    private final Map<Object, Long> held = new HashMap<>();
    private long total;

    public FairLimit(long capacity) {
        this.capacity = capacity;
    }

    /** Takes an amount for a user; false if the user would hold too much. */
    public synchronized boolean take(Object user, long amount) {
        if (held.getOrDefault(user, 0L) + amount > capacity - total) {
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

    /** Returns the amount that a single user can count on. */
    public long share() {
        return capacity / 2;
    }

    /** The amount that all users hold together. */
    public synchronized long total() {
        return total;
    }
}
