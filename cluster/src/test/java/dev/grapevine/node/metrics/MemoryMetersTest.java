package dev.grapevine.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import dev.grapevine.proto.memory.ParentBudget;
import org.junit.jupiter.api.Test;

class MemoryMetersTest {
    @Test
    void reportsUseAndLimitsAndCountsEachRefusalOnce() {
        ParentBudget budget = new ParentBudget(4000);
        PrometheusMeters meters = new PrometheusMeters();
        MemoryMeters report = new MemoryMeters(budget, meters);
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
