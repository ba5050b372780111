package dev.grapevine.services.plan;

import dev.grapevine.crypto.policy.Signatory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/**
 * The peers that can endorse, grouped by the principals that they satisfy. Principals that the same peers satisfy have one group: it makes
 * no difference whether a policy asks for a member or for a peer of an organisation.
 */
final class Groups {
    /** Stands for a principal that no peer satisfies. */
    static final int NONE = -1;

    /** Steps that it takes to see whether a peer satisfies a principal. */
    private static final int EVALUATION = 100;
    /** A principal of more bytes may hold a certificate, whose issuer's signature is checked each time if it is bad. */
    private static final int WITHOUT_CERTIFICATE = 100;

    private static final int STEPS_FOR_A_BYTE = 50;
    static final int LOOK_UP = 5;

    private final List<? extends Signatory> peers;
    private final SearchBudget budget;
    private final Map<MSPPrincipal, Integer> ofPrincipals = new HashMap<>();
    private final List<BitSet> members = new ArrayList<>();
    /** For each group, the groups that are its subsets. */
    private final List<BitSet> parts = new ArrayList<>();

    private boolean nested;

    Groups(List<? extends Signatory> peers, SearchBudget budget) {
        this.peers = peers;
        this.budget = budget;
    }

    /** The number of the group of the peers that satisfy a principal. */
    int of(MSPPrincipal principal) {
        return ofPrincipals.computeIfAbsent(principal, this::evaluate);
    }

    /** The positions of the peers that satisfy a principal. The caller must not change them. */
    BitSet satisfying(MSPPrincipal principal) {
        int group = of(principal);
        return group == NONE ? new BitSet() : members.get(group);
    }

    private int evaluate(MSPPrincipal principal) {
        int size = principal.getSerializedSize();
        budget.spend((long) peers.size() * (size > WITHOUT_CERTIFICATE ? size * STEPS_FOR_A_BYTE : EVALUATION));
        BitSet satisfying = new BitSet(peers.size());
        for (int peer = 0; peer < peers.size(); peer++) {
            satisfying.set(peer, peers.get(peer).satisfies(principal));
        }
        if (satisfying.isEmpty()) {
            return NONE;
        }
        int known = members.indexOf(satisfying);
        if (known >= 0) {
            return known;
        }
        return add(satisfying);
    }

    private int add(BitSet group) {
        int number = members.size();
        budget.spend((long) number * peers.size());
        members.add(group);
        parts.add(new BitSet());
        for (int other = 0; other <= number; other++) {
            parts.get(number).set(other, isPart(members.get(other), group));
            parts.get(other).set(number, isPart(group, members.get(other)));
        }
        nested |= parts.stream().anyMatch(inner -> inner.cardinality() > 1);
        return number;
    }

    private static boolean isPart(BitSet part, BitSet group) {
        BitSet outside = (BitSet) part.clone();
        outside.andNot(group);
        return outside.isEmpty();
    }

    /** Whether all peers of one group are in the other. */
    boolean contains(int group, int part) {
        return parts.get(group).get(part);
    }

    /** Whether any group is part of another. */
    boolean areNested() {
        return nested;
    }

    /** The positions of a group's peers. */
    int[] members(int group) {
        return members.get(group).stream().toArray();
    }

    /** Number of all peers. */
    int peers() {
        return peers.size();
    }

    /** Whether no group is named more often than it has peers. Quick; a peer in several groups may count several times. */
    boolean mayFill(Layout layout) {
        int times = 1;
        for (int index = 1; index <= layout.size(); index++) {
            if (index < layout.size() && layout.group(index) == layout.group(index - 1)) {
                times++;
            } else if (times > members.get(layout.group(index - 1)).cardinality()) {
                return false;
            } else {
                times = 1;
            }
        }
        return true;
    }

    /**
     * Different peers that make up a combination, in its order.
     *
     * @return fewer peers than the combination asks for, if there are no more
     */
    List<Signatory> fill(Layout layout) {
        budget.spend((long) layout.size() * peers.size());
        int[] places = Matching.best(
                layout.size(),
                peers.size(),
                (place, peer) -> members.get(layout.group(place)).get(peer));
        return IntStream.range(0, peers.size())
                .filter(peer -> places[peer] >= 0)
                .boxed()
                .sorted(Comparator.comparingInt(peer -> places[peer]))
                .map(this::signatory)
                .toList();
    }

    private Signatory signatory(int peer) {
        return principal -> {
            budget.spend(LOOK_UP);
            int group = of(principal);
            return group != NONE && members.get(group).get(peer);
        };
    }
}
