package dev.grapevine.services.plan;

import dev.grapevine.crypto.policy.Policy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.Peers;

/**
 * Combinations of endorsers that satisfy policies.
 *
 * @param endorsers whom the groups consist of
 */
record Plan(List<Endorser> endorsers, Groups groups, List<Layout> layouts) {
    /** @throws Effort.ExceededException if the policies have too many combinations */
    static Plan of(List<Policy> policies, List<Endorser> endorsers) {
        Effort effort = new Effort();
        Groups groups = new Groups(endorsers, effort);
        return new Plan(endorsers, groups, new Combinations(groups, effort).of(policies));
    }

    /** Whether there is none. A policy that asks for nobody gives no endorser to turn to, so it counts as one. */
    boolean isEmpty() {
        return layouts.isEmpty() || layouts.get(0).equals(Layout.NOBODY);
    }

    /** As service discovery gives it. Groups have no meaning beyond it, so their names are numbers. */
    EndorsementDescriptor.Builder describe() {
        EndorsementDescriptor.Builder descriptor = EndorsementDescriptor.newBuilder();
        Map<Integer, String> names = new TreeMap<>();
        for (Layout layout : layouts) {
            var described = descriptor.addLayoutsBuilder();
            layout.quantities()
                    .forEach((group, quantity) -> described.putQuantitiesByGroup(
                            names.computeIfAbsent(group, first -> "G" + names.size()), quantity));
        }
        names.forEach((group, name) -> {
            Peers.Builder members = Peers.newBuilder();
            for (int member : groups.members(group)) {
                members.addPeers(endorsers.get(member).peer());
            }
            descriptor.putEndorsersByGroups(name, members.build());
        });
        return descriptor;
    }
}
