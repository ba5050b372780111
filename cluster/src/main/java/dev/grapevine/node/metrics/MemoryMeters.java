package dev.grapevine.node.metrics;

import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_ACCOUNT_LIMIT_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_ACCOUNT_REFUSALS;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_ACCOUNT_USED_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_BUDGET_LIMIT_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_BUDGET_USED_BYTES;

import dev.grapevine.proto.Meters;
import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.ParentBudget;
import dev.grapevine.proto.memory.Quota;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Copies the state of the memory budget into a node's metrics. It runs on the node's event loop. */
public final class MemoryMeters {
    /** How often {@link #report} should be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ParentBudget budget;
    private final Meters meters;
    private final Map<Account, Long> reportedRefusals = new EnumMap<>(Account.class);

    public MemoryMeters(ParentBudget budget, Meters meters) {
        this.budget = budget;
        this.meters = meters;
    }

    public void report() {
        LargeArrays.ofProcess().releaseCollected();
        for (Account.Area area : Account.Area.values()) {
            String label = area.name().toLowerCase(Locale.ROOT);
            MEMORY_BUDGET_USED_BYTES.in(meters, label).set((double) budget.used(area));
            MEMORY_BUDGET_LIMIT_BYTES.in(meters, label).set((double) budget.limit(area));
        }
        budget.quotas().forEach(this::report);
    }

    private void report(Quota quota) {
        Account account = quota.account();
        long refusals = quota.refusals();
        MEMORY_ACCOUNT_USED_BYTES.in(meters, account.label()).set((double) quota.used());
        MEMORY_ACCOUNT_LIMIT_BYTES.in(meters, account.label()).set((double) quota.limit());
        MEMORY_ACCOUNT_REFUSALS.in(meters, account.label()).add(refusals - reportedRefusals.getOrDefault(account, 0L));
        reportedRefusals.put(account, refusals);
    }
}
