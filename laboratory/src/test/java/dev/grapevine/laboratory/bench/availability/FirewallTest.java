package dev.grapevine.laboratory.bench.availability;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FirewallTest {
    @Test
    void theCountersOfEachRuleAreAddedOverAllNamespaces() {
        String listing = """
            table ip fault {
              chain arriving {
                iifname != "lo" ip daddr 198.18.0.201 counter packets 3 bytes %d drop
                iifname != "lo" ip saddr 198.18.0.201 counter packets 1 bytes %d drop
              }
            }
            """;

        assertThat(Firewall.bytesByRule(listing.formatted(300, 52) + listing.formatted(4000, 60), 2))
                .containsExactly(4300, 112);
    }
}
