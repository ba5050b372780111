package dev.grapevine.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.election.Organisation.Peer;
import org.junit.jupiter.api.Test;

class GivenRoleTest {
    @Test
    void staticLeadersAllLeadAtOnceInSilenceAndNeverYield() {
        Organisation organisation =
                new Organisation(1, 3, new ElectionConfig(SettingValues.DEFAULTS.with(ElectionKeys.ORG_LEADER, true)));

        organisation.startAll();
        organisation.peers.forEach(peer -> peer.election.yieldLeadership());
        organisation.runFor(60);

        assertThat(organisation.leaders()).containsExactly(0, 1, 2);
        assertThat(organisation.peers).allSatisfy(peer -> {
            assertThat(peer.sent).isEmpty();
            assertThat(peer.changes).containsExactly(true);
        });
    }

    @Test
    void aStaticLeaderKnowsItselfAsTheLeaderWhileItRunsAndAFollowerKnowsNobody() {
        Organisation leading =
                new Organisation(1, 1, new ElectionConfig(SettingValues.DEFAULTS.with(ElectionKeys.ORG_LEADER, true)));
        Organisation following = new Organisation(1, 1, new ElectionConfig(SettingValues.DEFAULTS));
        leading.startAll();
        following.startAll();
        Peer leader = leading.peers.get(0);

        assertThat(leader.election.leader()).contains(leader.id());
        assertThat(following.peers.get(0).election.leader()).isEmpty();
        leader.stop();
        assertThat(leader.election.leader()).isEmpty();
    }

    @Test
    void staticFollowersNeverLead() {
        Organisation organisation = new Organisation(1, 3, new ElectionConfig(SettingValues.DEFAULTS));

        organisation.startAll();
        organisation.runFor(600);

        assertThat(organisation.leaders()).isEmpty();
        assertThat(organisation.peers)
                .allSatisfy(peer -> assertThat(peer.changes).isEmpty());
    }

    @Test
    void aStoppedStaticLeaderLeadsNoMore() {
        Organisation organisation =
                new Organisation(1, 1, new ElectionConfig(SettingValues.DEFAULTS.with(ElectionKeys.ORG_LEADER, true)));
        organisation.startAll();

        organisation.peers.forEach(Peer::stop);

        assertThat(organisation.leaders()).isEmpty();
        assertThat(organisation.peers.get(0).changes).containsExactly(true);
    }
}
