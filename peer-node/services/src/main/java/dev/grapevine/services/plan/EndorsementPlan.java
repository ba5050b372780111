package dev.grapevine.services.plan;

import dev.grapevine.proto.Verdict;
import dev.grapevine.services.VisiblePeer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.Peers;

/**
 * The ways to get a transaction endorsed.
 *
 * @param groups endorsers of the same worth by the name of their group, in the order in which they are to be asked
 * @param layouts how many endorsements of which groups are enough, the preferred combination first
 * @param policies what finds further combinations, if the layouts need not be all
 */
public record EndorsementPlan(
        Map<String, List<VisiblePeer>> groups, List<Map<String, Integer>> layouts, Optional<PolicyCheck> policies) {

    /** A plan that has only its layouts. */
    public EndorsementPlan(Map<String, List<VisiblePeer>> groups, List<Map<String, Integer>> layouts) {
        this(groups, layouts, Optional.empty());
    }

    /** One endorsement of each of these organisations; refused with the names of the organisations that have no endorser. */
    public static Verdict<EndorsementPlan> ofOrganisations(List<String> organisations, List<VisiblePeer> endorsers) {
        Map<String, List<VisiblePeer>> groups = new TreeMap<>();
        Map<String, Integer> oneEach = new TreeMap<>();
        for (String organisation : organisations) {
            groups.put(
                    organisation,
                    endorsers.stream()
                            .filter(endorser -> endorser.organisation().name().equals(organisation))
                            .toList());
            oneEach.put(organisation, 1);
        }
        String missing = groups.entrySet().stream()
                .filter(group -> group.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Verdict.accepted(new EndorsementPlan(groups, List.of(oneEach)))
                : Verdict.rejected("no-endorser", "failed to find any endorsing peers for org(s): " + missing);
    }

    /**
     * The plan for one transaction: with the peers that are still there, and equal layouts in random order to spread the load.
     *
     * @param present the endorsers of the channel, in the order in which they are to be asked
     */
    public EndorserChoice among(List<VisiblePeer> present, Random random) {
        return new EndorserChoice(this, present, random);
    }

    /** The plan as service discovery answers it. */
    public EndorsementDescriptor describe(String chaincode) {
        EndorsementDescriptor.Builder descriptor =
                EndorsementDescriptor.newBuilder().setChaincode(chaincode);
        layouts.forEach(layout -> descriptor.addLayoutsBuilder().putAllQuantitiesByGroup(layout));
        groups.forEach((name, peers) -> descriptor.putEndorsersByGroups(
                name,
                Peers.newBuilder()
                        .addAllPeers(peers.stream().map(VisiblePeer::signed).toList())
                        .build()));
        return descriptor.build();
    }
}
