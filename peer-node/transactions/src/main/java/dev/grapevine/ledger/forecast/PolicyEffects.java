package dev.grapevine.ledger.forecast;

import static org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType.PEER;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.ledger.endorsement.DemandText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** Compares the use of all policies before and after an update. Whatever has failed before is not the update's harm. */
record PolicyEffects(Roster roster, KnownChannel channel, Outlook outlook) {
    private static final String NAME_THEM = "name them with --certificate";

    /** Returns the obstacles of each chaincode afterwards. */
    SortedMap<String, List<String>> check() {
        PolicyUse before = new PolicyUse(roster, roster.before());
        PolicyUse after = new PolicyUse(roster, roster.after());
        SortedMap<String, List<String>> chaincodes = after.ofChaincodes(channel.chaincodes());
        before.ofChaincodes(channel.chaincodes()).forEach((name, old) -> {
            List<String> obstacles = chaincodes.getOrDefault(name, List.of());
            if (obstacles.size() > old.size()) {
                obstacles.forEach(obstacle -> outlook.harm("the chaincode " + name + ": " + obstacle));
            }
        });
        Maps.difference(before.failures(), after.failures())
                .entriesOnlyOnRight()
                .forEach((failure, why) -> outlook.harm(failure + ": " + why));
        checkOrderers(before, after);
        checkModPolicies(before, after);
        Sets.difference(after.shortOfSigners(), before.shortOfSigners())
                .forEach(path -> outlook.doubt(
                        "the policy " + path,
                        "it needs more signers of one organisation than are known, and no node signs an update",
                        NAME_THEM));
        checkPolicies(ConfigTree.of(roster.before()), ConfigTree.of(roster.after()));
        return chaincodes;
    }

    private void checkOrderers(PolicyUse before, PolicyUse after) {
        after.ordererBlockage().ifPresent(outlook::halt);
        after.blockRefusal().ifPresent(why -> outlook.lock(Outlook.PEERS_REFUSE + why));
        Map<Signer, List<String>> failedBefore = before.failingOrderers();
        after.failingOrderers().forEach((orderer, policies) -> {
            for (String path : policies) {
                if (failedBefore.getOrDefault(orderer, List.of()).contains(path) && !differs(path)) {
                    continue;
                }
                if (orderer instanceof StandIn standIn
                        && standIn.isTooVagueFor(roster.after().policy(path))) {
                    outlook.doubt(
                            "the policy " + path,
                            "only their certificates show whether " + orderer + " satisfy it",
                            NAME_THEM);
                } else {
                    outlook.harm("the signature of " + orderer + " must satisfy the policy " + path
                            + " alone, and does not");
                }
            }
        });
    }

    private boolean differs(String policy) {
        return !Principals.beyondRoles(roster.before().policy(policy))
                .equals(Principals.beyondRoles(roster.after().policy(policy)));
    }

    private void checkModPolicies(PolicyUse before, PolicyUse after) {
        Set<String> frozenBefore = before.frozen().stream()
                .flatMap(frozen -> frozen.elements().stream())
                .collect(Collectors.toSet());
        for (PolicyUse.Frozen frozen : after.frozen()) {
            if (!frozenBefore.containsAll(frozen.elements())) {
                outlook.harm(frozen.toString());
            }
            if (frozen.locksChannel()) {
                outlook.lock(frozen.toString());
            }
        }
    }

    private void checkPolicies(ConfigTree before, ConfigTree after) {
        after.policies().forEach((path, element) -> {
            Policy policy = roster.after().policy(path);
            if (needsNobody(policy) && !needsNobody(roster.before().policy(path))) {
                outlook.harm("the policy " + path
                        + " needs no signature, so anybody satisfies it, even from outside the channel");
            }
            if (!element.getPolicy()
                    .equals(before.policies()
                            .getOrDefault(path, ConfigPolicy.getDefaultInstance())
                            .getPolicy())) {
                checkPrincipals(
                        path,
                        Sets.difference(
                                Principals.beyondRoles(policy),
                                Principals.beyondRoles(roster.before().policy(path))));
                if (policy.demand() instanceof Demand.TooDeep) {
                    outlook.doubt("the policy " + path, "it is nested too deeply to be judged", "simplify it");
                }
            }
        });
        checkChaincodes(before, after);
    }

    private static boolean needsNobody(Policy policy) {
        return policy.evaluate(List.of()).isEmpty();
    }

    private void checkPrincipals(String path, Set<MSPPrincipal> added) {
        for (MSPPrincipal principal : added) {
            if (principal.getPrincipalClassification() != MSPPrincipal.Classification.IDENTITY
                    && roster.members().stream().noneMatch(member -> member.satisfies(roster.after(), principal))) {
                outlook.doubt(
                        "the policy " + path,
                        "no known member is " + DemandText.of(new Demand.SignedBy(principal)),
                        "name one with --certificate");
            }
        }
    }

    /** A chaincode's definition, or a key, may name any organisation, and a definition may name any policy. */
    private void checkChaincodes(ConfigTree before, ConfigTree after) {
        List<String> gone = new ArrayList<>();
        for (var organisation : roster.before().application().organisations().values()) {
            StandIn peer = new StandIn(organisation.msp().id(), NodeRole.PEER);
            if (roster.after().application().organisation(peer.mspId()).isEmpty()
                    || (peer.hasRole(roster.before(), PEER) && !peer.hasRole(roster.after(), PEER))) {
                gone.add(peer.toString());
                outlook.unchecked("whether a key-level endorsement policy needs " + peer);
            }
        }
        Sets.difference(before.policies().keySet(), after.policies().keySet()).stream()
                .filter(path -> after.groups().containsKey(path.substring(0, path.lastIndexOf('/'))))
                .forEach(path -> gone.add("the policy " + path));
        if (channel.lacks(KnownChannel.Gap.CHAINCODES)) {
            gone.forEach(each -> outlook.doubt(
                    each,
                    "a chaincode's definition may depend on that, and the definitions are not known",
                    "ask a peer that shows them to you, without --config-block"));
        }
    }
}
