package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.ModPolicy;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.ledger.configuration.Resources;
import dev.grapevine.ledger.endorsement.Satisfiability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;

/**
 * Judges each policy of one configuration with the signers that it gets in use: one for a request or a Raft block, the peers for an
 * endorsement, and anybody for a mod_policy.
 */
record PolicyUse(Roster roster, ChannelConfig config) {
    /** Organisations are added and removed in these groups, so a frozen organisation can be replaced as long as they are not frozen. */
    private static final Set<String> MAIN_GROUPS = Set.of("/Channel", "/Channel/Application", "/Channel/Orderer");

    /** Returns the obstacles of each chaincode, which are none if it can work. */
    SortedMap<String, List<String>> ofChaincodes(Map<String, ChaincodeDefinition> chaincodes) {
        Satisfiability peers = roster.ofPeers(config);
        SortedMap<String, List<String>> obstacles = new TreeMap<>();
        chaincodes.forEach((name, definition) ->
                obstacles.put(name, peers.obstacles(definition.getValidationParameter(), definition.getCollections())));
        return obstacles;
    }

    /** Returns the channel's functions that fail, each with the reason. */
    Map<String, String> failures() {
        Satisfiability peers = roster.ofPeers(config);
        Map<String, String> found = new LinkedHashMap<>();
        endorsementPolicies()
                .forEach((path, failure) -> obstacle(peers, path).ifPresent(why -> found.put(failure, why)));
        obstacle(peers, ChannelConfig.READERS)
                .or(() -> obstacleOfOne(ChannelConfig.READERS))
                .ifPresent(why -> found.put("no peer can gossip in the channel", why));
        obstacleOfOne(Resources.WRITERS).ifPresent(why -> found.put("no client can call a chaincode", why));
        // A resource whose ACL is removed gets its default policy.
        Stream.of(roster.before(), roster.after())
                .flatMap(each -> each.application().acls().keySet().stream())
                .filter(Resources::followsAcl)
                .collect(Collectors.groupingBy(
                        resource -> Resources.policy(config, resource), TreeMap::new, Collectors.toList()))
                .forEach((path, resources) -> obstacleOfOne(path)
                        .ifPresent(why -> resources.forEach(
                                resource -> found.put("nobody can use the resource " + resource, why))));
        obstacleOfOne(policyInForce(Right.READ_ORDERERS))
                .ifPresent(why -> found.put("nobody can fetch a block from the orderers", why));
        blockRefusal()
                .ifPresent(
                        why -> found.put("peers accept no further block, since a Raft block has one signature", why));
        if (!config.application().capabilities().hasValidationOf20()) {
            found.put("Grapevine peers validate no transaction", "they need the application capability V2_0 or V2_5");
        }
        return found;
    }

    /** Returns why no block of Raft satisfies the policy that peers verify it with. */
    Optional<String> blockRefusal() {
        return Transition.isBft(config) ? Optional.empty() : obstacleOfOne(ChannelConfig.BLOCK_VALIDATION);
    }

    /** Returns the policies that peers must satisfy, each with what fails otherwise. An approval falls back to any member without its policy. */
    private Map<String, String> endorsementPolicies() {
        Map<String, String> policies = new LinkedHashMap<>();
        if (config.application().capabilities().hasValidationOf20()) {
            policies.put("/Channel/Application/LifecycleEndorsement", "no chaincode definition can be committed");
            policies.put("/Channel/Application/Endorsement", "no chaincode can use the default endorsement policy");
            config.application().organisations().forEach((name, organisation) -> {
                String path = "/Channel/Application/" + name + "/Endorsement";
                if (config.policies().find(path).isPresent()) {
                    policies.put(path, organisation.msp().id() + " cannot approve a chaincode definition");
                }
            });
        }
        return policies;
    }

    /** Returns each orderer with the policies that its signature must satisfy alone, and does not. */
    Map<Signer, List<String>> failingOrderers() {
        List<String> policies =
                new ArrayList<>(List.of(policyInForce(Right.READ_ORDERERS), policyInForce(Right.WRITE)));
        if (!Transition.isBft(config)) {
            policies.add(ChannelConfig.BLOCK_VALIDATION);
        }
        Map<Signer, List<String>> failing = new LinkedHashMap<>();
        roster.orderers(config)
                .forEach(orderer -> failing.put(
                        orderer,
                        policies.stream()
                                .filter(policy -> !orderer.suffices(config, policy))
                                .toList()));
        return failing;
    }

    /** Returns why no orderer can sign a configuration transaction, which it must do as a writer. */
    Optional<String> ordererBlockage() {
        String path = policyInForce(Right.WRITE);
        boolean mayHaveWriter = roster.orderers(config).stream()
                .anyMatch(orderer -> orderer.suffices(config, path)
                        || (orderer instanceof StandIn standIn && standIn.isTooVagueFor(config.policy(path))));
        return obstacle(roster.ofOrderers(config), path)
                .or(() -> mayHaveWriter
                        ? Optional.empty()
                        : Optional.of("no orderer satisfies the policy " + path + " alone"))
                .map(why -> "an orderer must sign each configuration transaction as a writer, but " + why);
    }

    private String policyInForce(Right right) {
        return right.policy(Transition.orderers(config).maintenance()).orElseThrow();
    }

    /**
     * A mod_policy that nobody can satisfy.
     *
     * @param elements the paths of the groups, values and policies that it guards
     */
    record Frozen(String policy, String obstacle, List<String> elements) {
        boolean locksChannel() {
            return elements.stream().anyMatch(MAIN_GROUPS::contains);
        }

        @Override
        public String toString() {
            String others = elements.size() > 1 ? " and " + (elements.size() - 1) + " further elements" : "";
            return "nobody can change " + elements.get(0) + others + ": " + obstacle;
        }
    }

    List<Frozen> frozen() {
        Satisfiability anybody = roster.ofAnybody(config);
        List<Frozen> frozen = new ArrayList<>();
        guarded()
                .forEach((policy, elements) ->
                        obstacle(anybody, policy).ifPresent(why -> frozen.add(new Frozen(policy, why, elements))));
        return frozen;
    }

    private Map<String, List<String>> guarded() {
        return config.modPolicies().stream()
                .collect(Collectors.groupingBy(
                        ModPolicy::path, TreeMap::new, Collectors.mapping(ModPolicy::element, Collectors.toList())));
    }

    /** Returns the policies that an organisation could satisfy, but only with more members of one role than are known or assumed. */
    Set<String> shortOfSigners() {
        List<Signer> all = Stream.<Signer>concat(roster.members().stream(), roster.standIns(config).stream())
                .toList();
        List<Signer> peers = all.stream().filter(roster::isPeer).toList();
        // Nobody signs an update with the key of a peer or an orderer.
        List<Signer> people = new ArrayList<>(all);
        people.removeAll(peers);
        people.removeAll(roster.orderers(config));
        Set<String> found = new TreeSet<>();
        guarded().keySet().stream()
                .filter(path -> isShort(roster.ofAnybody(config), people, path))
                .forEach(found::add);
        endorsementPolicies().keySet().stream()
                .filter(path -> isShort(roster.ofPeers(config), peers, path))
                .forEach(found::add);
        return found;
    }

    /** Fabric gives each principal the first signature that fits, so the order of the signatures matters, and administrators are tried first and last. */
    private boolean isShort(Satisfiability judge, List<Signer> signers, String path) {
        Policy policy = config.policy(path);
        List<Signatory> ordered = withHolders(
                signers.stream()
                        .sorted(Comparator.comparing(signer -> signer.hasRole(config, MSPRoleType.ADMIN)))
                        .toList(),
                policy);
        return policy.evaluate(ordered).isPresent()
                && policy.evaluate(ordered.reversed()).isPresent()
                && judge.obstacle(policy).isEmpty();
    }

    private Optional<String> obstacleOfOne(String path) {
        Policy policy = config.policy(path);
        return obstacle(roster.ofAnybody(config), path)
                .or(() -> withHolders(roster.everybody(config), policy).stream()
                                .anyMatch(one -> policy.evaluate(List.of(one)).isEmpty())
                        ? Optional.empty()
                        : Optional.of("no single signature satisfies the policy " + path));
    }

    /** Adds an assumed holder of each certificate and OU that a policy names. */
    private List<Signatory> withHolders(List<Signer> signers, Policy policy) {
        return Stream.concat(
                        signers.stream().map(signer -> signer.under(config)),
                        Principals.beyondRoles(policy).stream().<Signatory>map(named -> named::equals))
                .toList();
    }

    private Optional<String> obstacle(Satisfiability judge, String path) {
        return judge.obstacle(config.policy(path)).map(text -> "the policy " + path + " " + text);
    }
}
