package dev.grapevine.services.gateway;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.Layout;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * The ways to get a transaction endorsed.
 *
 * @param groups endorsers of the same worth, those to be asked first in front; each is in one group
 * @param layouts how many endorsements of which groups are enough, the preferred combination first
 */
record EndorsementPlan(Map<String, List<RemoteEndorser>> groups, List<Map<String, Integer>> layouts) {
    /** One endorsement of each of these organisations; refused with the names of those that have no endorser. */
    static Verdict<EndorsementPlan> ofOrganisations(List<String> organisations, List<RemoteEndorser> endorsers) {
        Map<String, List<RemoteEndorser>> groups = new TreeMap<>();
        organisations.forEach(organisation -> groups.put(
                organisation,
                endorsers.stream()
                        .filter(endorser ->
                                endorser.node().organisation().name().equals(organisation))
                        .toList()));
        String missing = groups.entrySet().stream()
                .filter(group -> group.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        Map<String, Integer> oneEach = new TreeMap<>();
        groups.keySet().forEach(organisation -> oneEach.put(organisation, 1));
        return missing.isEmpty()
                ? Verdict.accepted(new EndorsementPlan(groups, List.of(oneEach)))
                : Verdict.rejected("no-endorser", "failed to find any endorsing peers for org(s): " + missing);
    }

    /**
     * The plan that discovery has made, as far as its peers can be reached.
     *
     * @param endorsers of the channel, in the order in which they are to be asked
     * @param first the peer that has endorsed already, if one has: combinations with its group come first, of those
     *     the ones that take fewer endorsements
     */
    static Verdict<EndorsementPlan> of(
            EndorsementDescriptor descriptor, List<RemoteEndorser> endorsers, Optional<PkiId> first) {
        Map<String, List<RemoteEndorser>> groups = new HashMap<>();
        List<String> preferred = new ArrayList<>();
        descriptor.getEndorsersByGroupsMap().forEach((group, peers) -> {
            List<PkiId> members =
                    peers.getPeersList().stream().map(EndorsementPlan::pkiId).toList();
            groups.put(
                    group,
                    endorsers.stream()
                            .filter(endorser -> members.contains(endorser.pkiId()))
                            .toList());
            if (first.filter(members::contains).isPresent()) {
                preferred.add(group);
            }
        });
        List<Map<String, Integer>> layouts = new ArrayList<>(descriptor.getLayoutsList().stream()
                .map(Layout::getQuantitiesByGroupMap)
                .filter(layout -> !layout.isEmpty())
                .filter(layout -> layout.entrySet().stream()
                        .allMatch(group ->
                                groups.getOrDefault(group.getKey(), List.of()).size() >= group.getValue()))
                .toList());
        if (layouts.isEmpty()) {
            return Verdict.rejected(
                    "no-layout",
                    "failed to select a set of endorsers that satisfy the endorsement policy due to unavailability of"
                            + " peers");
        }
        Collections.shuffle(layouts);
        Function<Map<String, Integer>, Boolean> isOther = layout -> Collections.disjoint(layout.keySet(), preferred);
        layouts.sort(Comparator.comparing(isOther)
                .thenComparing(layout ->
                        layout.values().stream().mapToInt(Integer::intValue).sum()));
        return Verdict.accepted(new EndorsementPlan(groups, layouts));
    }

    private static PkiId pkiId(Peer peer) {
        try {
            return new PkiId(GossipMessage.parseFrom(peer.getMembershipInfo().getPayload())
                    .getAliveMsg()
                    .getMembership()
                    .getPkiId());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("this node has made the plan from messages that it had parsed", e);
        }
    }

    /** The endorsers of the preferred combination, then the others. */
    List<RemoteEndorser> endorsers() {
        List<RemoteEndorser> all = new ArrayList<>();
        layouts.forEach(layout -> layout.keySet().stream()
                .flatMap(group -> groups.get(group).stream())
                .filter(endorser -> !all.contains(endorser))
                .forEach(all::add));
        return all;
    }
}
