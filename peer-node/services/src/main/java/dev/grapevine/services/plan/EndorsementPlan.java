package dev.grapevine.services.plan;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.VisiblePeer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.Peers;

/**
 * The ways to get a transaction endorsed.
 *
 * @param groups endorsers of the same worth by the name of their group, in the order in which they are to be asked
 * @param layouts how many endorsements of which groups are enough, the preferred combination first
 */
public record EndorsementPlan(Map<String, List<VisiblePeer>> groups, List<Map<String, Integer>> layouts) {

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
     * @param first the peer that has endorsed already: layouts with its group come first, and among those the smaller ones
     */
    public Verdict<EndorsementPlan> among(List<VisiblePeer> present, Optional<PkiId> first) {
        Map<String, List<VisiblePeer>> reachable = new HashMap<>();
        List<String> preferred = new ArrayList<>();
        groups.forEach((group, peers) -> {
            Set<PkiId> members = peers.stream().map(VisiblePeer::pkiId).collect(Collectors.toSet());
            reachable.put(
                    group,
                    present.stream()
                            .filter(peer -> members.contains(peer.pkiId()))
                            .toList());
            if (first.filter(members::contains).isPresent()) {
                preferred.add(group);
            }
        });
        List<Map<String, Integer>> possible = new ArrayList<>(layouts);
        possible.removeIf(layout -> layout.entrySet().stream()
                .anyMatch(group ->
                        reachable.getOrDefault(group.getKey(), List.of()).size() < group.getValue()));
        if (possible.isEmpty()) {
            return Verdict.rejected(
                    "no-layout",
                    "failed to select a set of endorsers that satisfy the endorsement policy due to unavailability of"
                            + " peers");
        }
        Collections.shuffle(possible);
        Function<Map<String, Integer>, Boolean> isOther = layout -> Collections.disjoint(layout.keySet(), preferred);
        possible.sort(Comparator.comparing(isOther)
                .thenComparing(layout ->
                        layout.values().stream().mapToInt(Integer::intValue).sum()));
        return Verdict.accepted(new EndorsementPlan(reachable, possible));
    }

    /** The endorsers of the preferred layout, then the endorsers of the other layouts. */
    public List<VisiblePeer> endorsers() {
        return layouts.stream()
                .flatMap(layout -> layout.keySet().stream())
                .flatMap(group -> Objects.requireNonNull(groups.get(group)).stream())
                .distinct()
                .toList();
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
