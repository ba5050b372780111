package dev.grapevine.services.plan;

import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.VisiblePeer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/**
 * Evaluates a transaction's policies over sets of peers, as validation will. It finds the endorsers that the layouts lack, because those are only a
 * sample in a large channel. Immutable.
 */
public final class PolicyCheck {
    /** The most peers of which all subsets are tried. */
    private static final int FEW = 10;

    private final List<Policy> policies;
    private final Map<MSPPrincipal, BitSet> members = new HashMap<>();

    /** The positions of the peers that satisfy any principal. */
    private final Map<PkiId, Integer> positions = new HashMap<>();

    /** Whether two rules of a policy compete for a peer. Only then can a further endorsement spoil Fabric's greedy evaluation. */
    private final boolean hasRivalRules;

    private final boolean isSample;

    /** @param isSample whether combinations were left out of the plan's layouts */
    PolicyCheck(List<Policy> policies, List<Candidate> candidates, boolean isSample) {
        this.isSample = isSample;
        this.policies = policies;
        Groups groups = new Groups(candidates, new SearchBudget());
        boolean rivals = false;
        for (Policy policy : policies) {
            BitSet named = new BitSet();
            for (MSPPrincipal principal : principals(policy.demand()).toList()) {
                BitSet peers = members.computeIfAbsent(principal, groups::satisfying);
                rivals |= named.intersects(peers);
                named.or(peers);
            }
            named.stream()
                    .forEach(peer -> positions.put(candidates.get(peer).peer().pkiId(), peer));
        }
        this.hasRivalRules = rivals;
    }

    private static Stream<MSPPrincipal> principals(Demand demand) {
        List<Demand> all = new ArrayList<>(List.of(demand));
        for (int next = 0; next < all.size(); next++) {
            if (all.get(next) instanceof Demand.OutOf outOf) {
                all.addAll(outOf.parts());
            }
        }
        return all.stream()
                .flatMap(each -> each instanceof Demand.SignedBy one ? Stream.of(one.principal()) : Stream.empty());
    }

    /** Whether a set of peers may suffice that contains no layout. */
    boolean exceedsLayouts() {
        return isSample || hasRivalRules;
    }

    boolean hasRivalRules() {
        return hasRivalRules;
    }

    /** Whether the peer's endorsement can count for any rule. */
    boolean names(VisiblePeer peer) {
        return positions.containsKey(peer.pkiId());
    }

    /** Whether the endorsements of these peers suffice in this order. */
    boolean accepts(List<VisiblePeer> peers) {
        return accepts(peers, () -> {});
    }

    private boolean accepts(List<VisiblePeer> peers, Runnable onLookUp) {
        List<Signatory> signatories = new ArrayList<>();
        for (VisiblePeer peer : peers) {
            int position = position(peer);
            signatories.add(principal -> {
                onLookUp.run();
                BitSet satisfying = members.get(principal);
                return satisfying != null && satisfying.get(position);
            });
        }
        return !peers.isEmpty()
                && policies.stream()
                        .allMatch(policy -> policy.evaluate(signatories).isEmpty());
    }

    private int position(VisiblePeer peer) {
        return Objects.requireNonNull(positions.get(peer.pkiId()));
    }

    /**
     * Returns some of these peers that suffice. If the search takes too long, the result has more peers than necessary, or is empty.
     *
     * @param ranked peers that the policies name, the most welcome first
     */
    Optional<List<VisiblePeer>> search(List<VisiblePeer> ranked) {
        Search search = new Search();
        try {
            if (search.tryOut(ranked)) {
                search.shrink();
            } else if (hasRivalRules && ranked.size() <= FEW) {
                search.trySubsets(ranked);
            }
        } catch (SearchBudget.ExceededException e) {
            // The best set so far is as valid as a smaller one.
        }
        return Optional.of(inFixedOrder(search.best)).filter(found -> !found.isEmpty());
    }

    /** Whether a set suffices must not depend on the ranks of its peers, which change with each response. */
    private List<VisiblePeer> inFixedOrder(List<VisiblePeer> peers) {
        return peers.stream().sorted(Comparator.comparingInt(this::position)).toList();
    }

    private final class Search {
        private final SearchBudget budget = new SearchBudget();
        private List<VisiblePeer> best = List.of();

        boolean tryOut(List<VisiblePeer> peers) {
            boolean suffices = accepts(inFixedOrder(peers), () -> budget.spend(Groups.LOOK_UP));
            if (suffices) {
                best = peers;
            }
            return suffices;
        }

        /** Drops the least welcome peers, first in halves and then singly. */
        void shrink() {
            for (int tail = best.size() / 2; tail > 1; tail /= 2) {
                tryOut(best.subList(0, best.size() - tail));
            }
            for (int index = best.size() - 1; index >= 0; index--) {
                List<VisiblePeer> fewer = new ArrayList<>(best);
                fewer.remove(index);
                tryOut(fewer);
            }
        }

        void trySubsets(List<VisiblePeer> ranked) {
            for (long subset = 1; subset < 1L << ranked.size() && best.isEmpty(); subset++) {
                tryOut(BitSet.valueOf(new long[] {subset}).stream()
                        .mapToObj(ranked::get)
                        .toList());
            }
        }
    }
}
