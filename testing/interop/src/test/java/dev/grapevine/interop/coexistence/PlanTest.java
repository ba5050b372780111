package dev.grapevine.interop.coexistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlanTest {
    private final List<Plan> plans = Plan.select("0..63");

    @Test
    void selectsListsAndRangesRepeatably() {
        assertThat(Plan.select("7, 2..3,7")).containsExactly(Plan.of(7), Plan.of(2), Plan.of(3));
        assertThatThrownBy(() -> Plan.select("3..2")).hasMessageContaining("no seeds");
    }

    @Test
    void fourRoundsCombineAllMembersRolesAndPlatforms() {
        assertThat(plans.stream()
                        .map(plan -> List.of(plan.member(), plan.roles(), plan.fabric3(), plan.bft()))
                        .distinct())
                .hasSize(4 * 4 * 3);
        assertThat(plans).noneMatch(plan -> plan.member() == MemberKind.GO || (plan.bft() && !plan.fabric3()));
        assertThat(plans.stream().flatMap(plan -> plan.steps().stream()).map(Plan.Step::fault))
                .contains(Fault.values());
        assertThat(plans.stream().flatMap(plan -> plan.steps().stream()).map(Plan.Step::overlap))
                .contains(Overlap.values());
    }

    @Test
    void eachKindOfMemberSeesSampleGoPeersLoseTheirRouteBeforeAnyBlock() {
        assertThat(plans)
                .filteredOn(plan -> plan.roles() == Roles.SAMPLE && plan.quiet() && !plan.pushes())
                .filteredOn(plan -> plan.steps().get(0).fault() == Fault.GO_PEERS_UNROUTED)
                .extracting(Plan::member)
                .contains(MemberKind.NODE_INIT, MemberKind.CHART, MemberKind.IMAGE, MemberKind.LIBRARY);
    }

    @Test
    void theSampleConfigurationKeepsItsRolesAndBackoff() {
        assertThat(plans)
                .filteredOn(plan -> plan.roles() == Roles.SAMPLE)
                .isNotEmpty()
                .allSatisfy(plan ->
                        assertThat(plan.goSettings(Seat.PEER0).keySet()).allMatch(key -> key.contains("PVTDATA")));
    }

    @Test
    void onlyStaticFollowersLoseTheirSourceWithAnotherPeer() {
        for (Roles roles : List.of(Roles.SAMPLE, Roles.ELECTED, Roles.GO_LEADS)) {
            assertThat(roles.supplied(Set.of(Seat.MEMBER))).containsOnly(Seat.PEER0, Seat.PEER1, Seat.WITNESS);
        }
        assertThat(Roles.GO_LEADS.supplied(Set.of(Seat.PEER1))).containsOnly(Seat.WITNESS);
        assertThat(Roles.MEMBER_LEADS.supplied(Set.of(Seat.MEMBER))).containsOnly(Seat.WITNESS);
        assertThat(Roles.MEMBER_LEADS.supplied(Set.of(Seat.PEER1))).containsOnly(Seat.PEER0, Seat.MEMBER, Seat.WITNESS);
    }
}
