package dev.grapevine.node.metrics;

import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_ACCOUNT_LIMIT_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_ACCOUNT_REFUSALS;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_ACCOUNT_USED_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_BUDGET_LIMIT_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.MEMORY_BUDGET_USED_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.THREAD_POOL_QUEUE_LENGTH;
import static dev.grapevine.proto.metrics.ProcessMetrics.THREAD_POOL_REJECTIONS;

import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.time.Pool;
import dev.grapevine.proto.Meters;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Copies the state of the memory budget and the thread pools into a node's metrics. It runs on the node's event loop. */
public final class ResourceMeters {
    /** How often {@link #report} should be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ParentBudget budget;
    private final Meters meters;
    private final Map<Enum<?>, Long> reportedTotals = new HashMap<>();

    public ResourceMeters(ParentBudget budget, Meters meters) {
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
        for (Pool pool : Pool.values()) {
            THREAD_POOL_QUEUE_LENGTH.in(meters, pool.threadName()).set((double) pool.waitingTasks());
            THREAD_POOL_REJECTIONS.in(meters, pool.threadName()).add(increase(pool, pool.rejections()));
        }
    }

    private void report(Quota quota) {
        Account account = quota.account();

        MEMORY_ACCOUNT_USED_BYTES.in(meters, account.label()).set((double) quota.used());
        MEMORY_ACCOUNT_LIMIT_BYTES.in(meters, account.label()).set((double) quota.limit());
        MEMORY_ACCOUNT_REFUSALS.in(meters, account.label()).add(increase(account, quota.refusals()));
    }

    private long increase(Enum<?> subject, long total) {
        return total - Objects.requireNonNullElse(reportedTotals.put(subject, total), 0L);
    }
}
