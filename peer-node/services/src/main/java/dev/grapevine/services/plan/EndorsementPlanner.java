package dev.grapevine.services.plan;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Finds the peers that have to endorse a transaction, among the peers that are there at the moment. Refusals have Fabric's words.
 *
 * <p>Fabric's discovery enumerates combinations of principals first and looks for peers afterwards. It drops rules at random to stay below 10,000
 * combinations, and offers some that validation refuses. Grapevine first finds the available peers that satisfy each principal, merges principals
 * with the same peers, and then evaluates the real policies over each combination. For common policies the layouts equal a Go peer's. An
 * unsatisfiable policy is reported before the transaction is submitted.
 */
public final class EndorsementPlanner {
    private final Requirements requirements;

    /** The peers that may read the transaction's private data. */
    private final List<Candidate> allowed;

    /** The allowed peers that also run the transaction's chaincodes. */
    private final List<Candidate> able;

    EndorsementPlanner(Requirements requirements, ChannelConfig config, List<VisiblePeer> peers) {
        this(requirements, Candidate.of(peers, config));
    }

    EndorsementPlanner(Requirements requirements, List<Candidate> candidates) {
        this.requirements = requirements;
        this.allowed = candidates.stream().filter(requirements::mayRead).toList();
        this.able = allowed.stream().filter(requirements::isInstalledOn).toList();
    }

    /**
     * A planner for one transaction.
     *
     * @param interest the chaincodes that the transaction calls, with collections and the policies of single keys
     * @return refused if the interest names something that is not defined, or this peer has no world state
     */
    public static Verdict<EndorsementPlanner> of(
            ServedChannel channel, List<VisiblePeer> peers, ChaincodeInterest interest) {
        try {
            ChannelConfig config = channel.config();
            return channel.state()
                    .ofDefinitions(config, definitions -> InterestReader.read(interest, config, definitions))
                    .map(requirements -> new EndorsementPlanner(requirements, config, peers));
        } catch (UndecidableException | NoStateException e) {
            return Verdict.rejected("no-state", String.valueOf(e.getMessage()));
        }
    }

    /** The peers that run all chaincodes of the transaction and may read its private data. */
    public List<VisiblePeer> endorsers() {
        return able.stream().map(Candidate::peer).toList();
    }

    /** Makes a plan for the gateway, which is not confined to the layouts, and needs none if the peers satisfy the policies. */
    public Verdict<EndorsementPlan> planWithPolicies() {
        SearchBudget budget = SearchBudget.ofRequest();
        Verdict<EndorsementPlan> listed = planWithin(budget);
        PolicyCheck check;
        try {
            check = new PolicyCheck(requirements.policies(), able, budget.hasSampled() || !listed.isAccepted());
        } catch (SearchBudget.ExceededException e) {
            return listed;
        }
        if (!listed.isAccepted()
                && check.search(endorsers().stream().filter(check::names).toList())
                        .isPresent()) {
            return Verdict.accepted(new EndorsementPlan(Map.of(), List.of(), Optional.of(check)));
        }
        return listed.map(plan -> new EndorsementPlan(plan.groups(), plan.layouts(), Optional.of(check)));
    }

    /** Returns the combinations of peers whose endorsements suffice, the smallest first; refused if there is none, or the budget runs out. */
    public Verdict<EndorsementPlan> planWithin(SearchBudget request) {
        try {
            return search(able, request.forOneSearch())
                    .map(Verdict::accepted)
                    .orElseGet(() -> search(allowed, request.forOneSearch()).isPresent()
                            ? refusal("not-installed", "required chaincodes are not installed on sufficient peers")
                            : refusal("not-satisfiable", "no peer combination can satisfy the endorsement policy"));
        } catch (SearchBudget.ExceededException e) {
            return Verdict.rejected("policy-too-complex", String.valueOf(e.getMessage()));
        }
    }

    /** If the policies ask for nobody, some peer must still run the transaction. Groups are named by numbers, as in Fabric. */
    private Optional<EndorsementPlan> search(List<Candidate> candidates, SearchBudget budget) {
        Groups groups = new Groups(candidates, budget);
        List<Layout> layouts = new Combinations(groups, budget).of(requirements.policies());
        if (layouts.isEmpty() || candidates.isEmpty()) {
            return Optional.empty();
        }
        if (layouts.get(0).equals(Layout.NOBODY)) {
            return Optional.of(new EndorsementPlan(
                    Map.of("G0", candidates.stream().map(Candidate::peer).toList()), List.of(Map.of("G0", 1))));
        }
        Map<Integer, String> names = new TreeMap<>();
        List<Map<String, Integer>> named = new ArrayList<>();
        for (Layout layout : layouts) {
            Map<String, Integer> quantities = new LinkedHashMap<>();
            layout.quantities()
                    .forEach((group, quantity) ->
                            quantities.put(names.computeIfAbsent(group, first -> "G" + names.size()), quantity));
            named.add(quantities);
        }
        Map<String, List<VisiblePeer>> members = new LinkedHashMap<>();
        names.forEach((group, name) -> members.put(
                name,
                IntStream.of(groups.members(group))
                        .mapToObj(member -> candidates.get(member).peer())
                        .toList()));
        return Optional.of(new EndorsementPlan(members, named));
    }

    private Verdict<EndorsementPlan> refusal(String reason, String text) {
        Map<String, Long> byOrganisation = endorsers().stream()
                .collect(
                        Collectors.groupingBy(peer -> peer.organisation().name(), TreeMap::new, Collectors.counting()));
        return Verdict.rejected(
                reason, text + "; peers that can endorse at the moment: " + (able.isEmpty() ? "none" : byOrganisation));
    }
}
