package dev.grapevine.cli.update;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.ModPolicy;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.ledger.endorsement.Satisfiability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;

/** Finds what cannot work under one configuration, because nobody satisfies a policy. Comparing two results shows an update's harm. */
record PolicyEffects(Roster roster, ChannelConfig config) {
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
        Satisfiability anybody = roster.ofAnybody(config);
        Map<String, String> found = new LinkedHashMap<>();
        obstacle(peers, "/Channel/Application/LifecycleEndorsement")
                .ifPresent(why -> found.put("no chaincode definition can be committed", why));
        obstacle(peers, "/Channel/Application/Endorsement")
                .ifPresent(why -> found.put("no chaincode can use the default endorsement policy", why));
        obstacle(peers, ChannelConfig.READERS).ifPresent(why -> found.put("no peer can gossip in the channel", why));
        obstacle(anybody, "/Channel/Application/Writers")
                .ifPresent(why -> found.put("no client can call a chaincode", why));
        obstacle(roster.ofOrderers(config), ChannelConfig.BLOCK_VALIDATION)
                .ifPresent(why -> found.put("peers accept no further block", why));
        config.application()
                .acls()
                .forEach((resource, policy) -> obstacle(
                                anybody, policy.startsWith("/") ? policy : "/Channel/Application/" + policy)
                        .ifPresent(why -> found.put("nobody can use the resource " + resource, why)));
        boolean hasEndpoints = !config.ordererAddresses().isEmpty()
                || config.orderer().stream()
                        .flatMap(section -> section.organisations().values().stream())
                        .anyMatch(organisation -> !organisation.endpoints().isEmpty());
        if (!hasEndpoints) {
            found.put("peers find no orderer", "the configuration has no orderer endpoint");
        }
        if (!config.application().capabilities().hasValidationOf20()) {
            found.put("Grapevine peers validate no transaction", "they need the application capability V2_0 or V2_5");
        }
        return found;
    }

    /** Returns why the orderers cannot sign a configuration transaction. */
    Optional<String> ordererBlockage() {
        return obstacle(roster.ofOrderers(config), OrdererRules.writers(config))
                .map(why -> "an orderer must sign each configuration transaction as a writer, but " + why);
    }

    /** Returns why a configuration transaction does not fit into a block. */
    Optional<String> sizeBlockage() {
        long bytes = OrdererRules.transactionBytes(config);
        return config.orderer()
                .map(OrdererSection::batch)
                .filter(batch -> batch.absoluteMaxBytes() < bytes)
                .map(batch -> "a configuration transaction has at least " + bytes + " bytes, and absolute_max_bytes is "
                        + batch.absoluteMaxBytes());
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
        Map<String, List<String>> guarded = config.modPolicies().stream()
                .collect(Collectors.groupingBy(
                        ModPolicy::path, TreeMap::new, Collectors.mapping(ModPolicy::element, Collectors.toList())));
        List<Frozen> frozen = new ArrayList<>();
        guarded.forEach((policy, elements) ->
                obstacle(anybody, policy).ifPresent(why -> frozen.add(new Frozen(policy, why, elements))));
        return frozen;
    }

    private Optional<String> obstacle(Satisfiability judge, String path) {
        return judge.obstacle(config.policy(path)).map(text -> "the policy " + path + " " + text);
    }
}
