package dev.grapevine.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.RecordingMeters;
import org.junit.jupiter.api.Test;

class ElectionMetricsTest {
    private final RecordingMeters meters = new RecordingMeters();

    @Test
    void aLonePeerReportsLeadershipItsLossAfterYieldingAndItsEnd() {
        Organisation organisation = new Organisation(1, 0);
        Organisation.Peer peer = organisation.new Peer(0, meters);

        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(0);
        peer.start();
        organisation.runFor(60);
        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(1);
        peer.election.yieldLeadership();
        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(0);
        organisation.runFor(120);
        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(1);
        peer.stop();
        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(0);
    }

    @Test
    void aStaticLeaderReportsItsEnd() {
        Organisation.Peer peer =
                new Organisation(1, 0, new ElectionConfig(SettingValues.DEFAULTS.with(ElectionKeys.ORG_LEADER, true)))
                .new Peer(0, meters);
        peer.start();
        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(1);

        peer.stop();
        assertThat(meters.value("gossip_leader_election_leader", "mychannel")).isEqualTo(0);
    }
}
