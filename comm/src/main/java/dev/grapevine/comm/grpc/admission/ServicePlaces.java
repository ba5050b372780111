package dev.grapevine.comm.grpc.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls that a service is serving. Below the limit it admits every call, as a Go peer does. Above it, a reserve admits the groups
 * of calls that hold few places, so that a chaincode that hangs cannot starve another. This class is thread-safe.
 */
public final class ServicePlaces {
    /**
     * These calls complete a transaction whose endorsement has been paid for. They may take as many places again, so that an overloaded gateway
     * refuses new transactions and finishes the others.
     */
    private static final Set<String> COMPLETING = Set.of("gateway.Gateway/Submit", "gateway.Gateway/CommitStatus");

    private static final int RESERVE_DIVISOR = 4;

    private final long limit;
    private final Map<String, Integer> groups = new HashMap<>();
    private int taken;
    private int grouped;

    public ServicePlaces(int limit) {
        this.limit = limit;
    }

    static boolean isCompleting(String method) {
        return COMPLETING.contains(method);
    }

    /** Takes a place for a call of the method with this full name, and returns false if there is none. */
    public synchronized boolean take(String method, @Nullable String group) {
        long places = isCompleting(method) ? 2 * limit : limit;
        if (taken >= places && (group == null || !fitsReserve(groups.getOrDefault(group, 0)))) {
            return false;
        }
        count(group, 1);
        return true;
    }

    /** A group gets half of the free reserve, because it may hang too. */
    private boolean fitsReserve(int held) {
        return held < grouped - held && held < limit + limit / RESERVE_DIVISOR - taken;
    }

    public synchronized void release(@Nullable String group) {
        count(group, -1);
    }

    private void count(@Nullable String group, int change) {
        taken += change;
        if (group != null) {
            grouped += change;
            groups.merge(group, change, Integer::sum);
            groups.remove(group, 0);
        }
    }
}
