package dev.grapevine.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.time.Pool;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ResourceMetersTest {
    private final AtomicInteger waiting = new AtomicInteger(7);
    private final Pool.Backlog backlog = waiting::get;

    @Test
    void reportsTheQueuesAndRejectionsOfPools() {
        PrometheusMeters meters = new PrometheusMeters();
        Pool.LEDGER_REPAIR.watch(backlog);
        Pool.LEDGER_REPAIR.countRejection();

        new ResourceMeters(new ParentBudget(4000), meters).report();
        waiting.set(0);

        assertThat(meters.scrape().lines())
                .contains(
                        "thread_pool_queue_length{pool=\"ledger-repair\"} 7",
                        "thread_pool_rejections{pool=\"ledger-repair\"} " + Pool.LEDGER_REPAIR.rejections());
    }

    @Test
    void reportsUseAndLimitsAndCountsEachRefusalOnce() {
        ParentBudget budget = new ParentBudget(4000);
        PrometheusMeters meters = new PrometheusMeters();
        ResourceMeters report = new ResourceMeters(budget, meters);
        Charge charge = budget.quota(Account.CHAINCODE).open();
        charge.add(300);
        charge.countRefusal();

        report.report();
        report.report();

        assertThat(meters.scrape().lines())
                .contains(
                        "memory_budget_used_bytes{area=\"heap\"} 300",
                        "memory_budget_limit_bytes{area=\"heap\"} 2500",
                        "memory_account_used_bytes{account=\"chaincode\"} 300",
                        "memory_account_limit_bytes{account=\"chaincode\"} 1000",
                        "memory_account_refusals{account=\"chaincode\"} 1");
    }
}
