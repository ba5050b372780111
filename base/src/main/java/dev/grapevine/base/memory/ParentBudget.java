package dev.grapevine.base.memory;

import dev.grapevine.base.memory.Account.Area;
import dev.grapevine.base.memory.Account.Role;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Limits the sum of all {@linkplain Account accounts}, on the heap and in direct buffers. The accounts' own limits add
 * up to more than the memory, because few of them are full at the same time. This class is thread-safe.
 *
 * <p>The budget has no counter of its own. It adds up the accounts when a holder asks for a large amount, so a small
 * charge updates only its account.
 *
 * <p>Gossip's queues count towards the parent budget, but it never refuses them memory. They have small limits of their own, and refusing them
 * for the sake of clients would stop commits.
 *
 * <p>Even while the budget is full, a call gets its first 16 KiB, and an account that evicts its contents keeps an
 * eighth of its limit. A single read or block response may exceed its account's limit if the account is otherwise
 * empty.
 */
public final class ParentBudget {
    /** Caches and marshallers are shared by all nodes of a process, so the budget is too. */
    private static final ParentBudget OF_PROCESS = new ParentBudget(maxHeap());

    /** Classes, tables and connections take a fixed amount, which matters only in a small heap. */
    private static final long FIXED = 16L << 20;

    private final Map<Account, Quota> byAccount = new EnumMap<>(Account.class);
    private final List<Quota> quotas;
    /** The same accounts in groups, since a long query adds them up for each result. */
    private final Map<Area, Map<Role, List<Quota>>> groups = new EnumMap<>(Area.class);

    private volatile long heap;

    /** Creates a budget for a heap of the given size, with as much memory for direct buffers, as in the JVM. */
    public ParentBudget(long heap) {
        this.heap = heap;
        for (Account account : Account.values()) {
            Quota quota = new Quota(this, account);
            byAccount.put(account, quota);
            groups.computeIfAbsent(account.area(), area -> new EnumMap<>(Role.class))
                    .computeIfAbsent(account.role(), role -> new ArrayList<>())
                    .add(quota);
        }
        this.quotas = List.copyOf(byAccount.values());
    }

    public static ParentBudget ofProcess() {
        return OF_PROCESS;
    }

    /** Returns the JVM's heap limit. Other classes size themselves by {@link #heap}, which an embedder can lower. */
    public static long maxHeap() {
        return Runtime.getRuntime().maxMemory();
    }

    /** Returns the size from which all limits are derived. */
    public long heap() {
        return heap;
    }

    /** Changes the size from which all limits are derived. Existing charges stay. */
    public void resize(long newHeap) {
        heap = newHeap;
    }

    public Quota quota(Account account) {
        return Objects.requireNonNull(byAccount.get(account));
    }

    public List<Quota> quotas() {
        return quotas;
    }

    /** Returns the limit of an area. The rest of the heap is for connections, channels and the garbage collector. */
    public long limit(Area area) {
        return area == Area.HEAP ? heap - heap / 4 - Math.min(FIXED, heap / 8) : heap;
    }

    /** Returns the part of each area that clients and caches cannot take. It holds the largest block. */
    public long reserve() {
        return heap / 4;
    }

    /** Returns the bytes that count against the limit of an area. */
    public long used(Area area) {
        return used(area, Role.CACHE) + used(area, Role.CLIENTS) + used(area, Role.COMMITS);
    }

    private long used(Area area, Role role) {
        long sum = 0;
        for (Quota quota : groups.getOrDefault(area, Map.of()).getOrDefault(role, List.of())) {
            // A queue of blocks exceeds its limit by a large block, which has been charged as such already.
            sum += role == Role.COMMITS ? Math.min(quota.used(), quota.limit()) : quota.used();
        }
        return sum;
    }

    /** Returns by how many bytes a further charge would exceed the budget. The charge fits unless that is positive. */
    long shortfall(Quota quota, long bytes) {
        Area area = quota.account().area();
        long free = limit(area) - used(area, Role.CACHE) - used(area, Role.CLIENTS);
        if (quota.account().role() != Role.COMMITS) {
            return bytes + Math.max(reserve(), used(area, Role.COMMITS)) - free;
        }
        // The other accounts of commits are left out, because they may be waiting for this very block.
        return quota.used() + bytes - Math.max(reserve(), free);
    }

    /** Reclaims memory until a further charge fits, and returns whether it does. */
    boolean makeRoom(Quota quota, long bytes) {
        long shortfall = shortfall(quota, bytes);
        for (int next = 0; shortfall > 0 && next < quotas.size(); next++) {
            Quota other = quotas.get(next);
            if (competes(other, quota.account().area()) && other.reclaim(shortfall)) {
                shortfall = shortfall(quota, bytes);
            }
        }
        return shortfall <= 0;
    }

    /** Memory that is freed within the reserve would be of no use to clients. */
    private boolean competes(Quota other, Area area) {
        return other.account().area() == area
                && other.used() > 0
                && (other.account().role() != Role.COMMITS || used(area, Role.COMMITS) > reserve());
    }
}
