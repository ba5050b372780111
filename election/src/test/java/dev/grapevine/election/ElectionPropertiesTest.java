package dev.grapevine.election;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Once the network is quiet, exactly one peer leads and goes on leading, whatever happened before. */
class ElectionPropertiesTest {
    @Test
    void afterLossPartitionsAndYieldsExactlyOneLeads() {
        forAll(200, inputs -> {
            long seed = inputs.longValue();
            int size = inputs.integer(1, 20);
            double loss = inputs.integer(0, 90) / 100.0;
            Organisation organisation = new Organisation(seed, size);
            organisation.lose(loss);
            organisation.startAll();
            disturb(organisation, organisation.time.newRandom());

            organisation.heal();
            organisation.runFor(120);

            assertThat(organisation.leaders()).hasSize(1);
            int leader = organisation.leaders().get(0);
            organisation.runFor(60);
            assertThat(organisation.leaders()).containsExactly(leader);
        });
    }

    private static void disturb(Organisation organisation, RandomGenerator random) {
        for (int round = 0; round < 6; round++) {
            int groups = random.nextInt(1, 4);
            organisation.part((one, other) -> one.number % groups == other.number % groups);
            organisation
                    .peers
                    .get(random.nextInt(organisation.peers.size()))
                    .election
                    .yieldLeadership();
            organisation.runFor(random.nextInt(1, 40));
        }
    }
}
