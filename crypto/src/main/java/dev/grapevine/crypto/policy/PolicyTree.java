package dev.grapevine.crypto.policy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.jspecify.annotations.Nullable;

/** The policies of one configuration group and of all groups below it (Fabric's policy manager). */
public final class PolicyTree {
    private static final int SIGNATURE = 1;
    private static final int IMPLICIT_META = 3;

    private final String path;
    private final Map<String, Policy> policies;
    private final Map<String, PolicyTree> groups;
    private final FabricRules rules;
    private final boolean dependsOnRelease;

    private PolicyTree(String path, Map<String, Policy> policies, Map<String, PolicyTree> groups, FabricRules rules) {
        this.rules = rules;
        this.path = path;
        this.policies = policies;
        this.groups = groups;
        this.dependsOnRelease = groups.values().stream().anyMatch(PolicyTree::dependsOnRelease)
                || policies.values().stream().anyMatch(Policy::dependsOnRelease);
    }

    /**
     * Compiles all policies of a group. One that does not compile refuses the whole tree, and with it the configuration.
     *
     * @param root the group's name, under which absolute paths start ("Channel")
     */
    public static Verdict<PolicyTree> of(String root, ConfigGroup group, FabricRules rules) {
        return Verdict.of(() -> compile("/" + root, group, rules));
    }

    /** Compiles all policies of a group as the newest release of Fabric does. */
    public static Verdict<PolicyTree> of(String root, ConfigGroup group) {
        return of(root, group, FabricRules.NEWEST);
    }

    private static PolicyTree compile(String path, ConfigGroup group, FabricRules rules) throws RefusedException {
        Map<String, PolicyTree> groups = new TreeMap<>();
        for (Map.Entry<String, ConfigGroup> entry : group.getGroupsMap().entrySet()) {
            groups.put(entry.getKey(), compile(path + "/" + entry.getKey(), entry.getValue(), rules));
        }
        Map<String, Policy> policies = new TreeMap<>();
        for (Map.Entry<String, ConfigPolicy> entry : group.getPoliciesMap().entrySet()) {
            Verdict<? extends Policy> policy = compile(entry.getValue(), groups, rules);
            policies.put(entry.getKey(), policy.at(path + "/" + entry.getKey()).demand());
        }
        return new PolicyTree(path, policies, groups, rules);
    }

    private static Verdict<? extends Policy> compile(
            ConfigPolicy policy, Map<String, PolicyTree> groups, FabricRules rules) {
        if (!policy.hasPolicy()) {
            return Verdict.rejected("empty-policy", "the configuration names it but does not hold it");
        }
        int type = policy.getPolicy().getType();
        return switch (type) {
            case SIGNATURE -> DeepPolicy.parse(policy.getPolicy().getValue(), rules);
            case IMPLICIT_META -> ImplicitMetaPolicy.parse(policy.getPolicy().getValue(), groups.values());
            default -> Verdict.rejected("unknown-policy-type", "policy type " + type);
        };
    }

    /**
     * Finds a policy: by its absolute path ("/Channel/Orderer/BlockValidation", which must lead through this group) or
     * relative to this group ("Application/Readers"). Where there is none, the policy returned is one that nothing satisfies.
     */
    public Policy policy(String name) {
        return find(name).orElseGet(() -> Policy.missing(name));
    }

    /** Finds a policy as {@link #policy} does, if there is one. */
    public Optional<Policy> find(String name) {
        if (!name.startsWith("/")) {
            return Optional.ofNullable(relative(name));
        }
        // Fabric skips the one byte after this group's path without checking that it is a slash.
        return name.startsWith(path) && name.length() > path.length() && name.charAt(path.length()) < 0x80
                ? Optional.ofNullable(relative(name.substring(path.length() + 1)))
                : Optional.empty();
    }

    private @Nullable Policy relative(String name) {
        int slash = name.indexOf('/');
        if (slash < 0) {
            return policies.get(name);
        }
        PolicyTree below = groups.get(name.substring(0, slash));
        return below == null ? null : below.relative(name.substring(slash + 1));
    }

    /** The rules under which these policies were compiled. */
    public FabricRules rules() {
        return rules;
    }

    /** Whether two releases of Fabric may compile or evaluate one of these policies differently. */
    public boolean dependsOnRelease() {
        return dependsOnRelease;
    }

    /** The tree of a group right below this one. */
    public Optional<PolicyTree> group(String name) {
        return Optional.ofNullable(groups.get(name));
    }

    /**
     * "ANY, ALL or the MAJORITY of the groups below have their policy of this name satisfied". A group without such a policy
     * counts as one that is not satisfied; over no groups at all the policy is satisfied by anybody. As in Fabric, a policy
     * with an unknown rule is satisfied if and only if none of its sub-policies is.
     */
    private record ImplicitMetaPolicy(String subPolicy, int needed, List<Policy> policies) implements Policy {
        /**
         * Compiles a serialised common.ImplicitMetaPolicy.
         *
         * @param groups the direct sub-groups of the group that holds it
         */
        static Verdict<Policy> parse(ByteString bytes, Collection<PolicyTree> groups) {
            try {
                var message = GoProtobuf.parse(
                        org.hyperledger.fabric.protos.common.ImplicitMetaPolicy.getDefaultInstance(), bytes);
                List<Policy> policies = new ArrayList<>();
                String name = message.getSubPolicy();
                groups.forEach(group ->
                        policies.add(group.find(name).orElseGet(() -> Policy.missing(group.path + "/" + name))));
                int needed = threshold(message, policies.size());
                return Verdict.accepted(new ImplicitMetaPolicy(name, needed, List.copyOf(policies)));
            } catch (InvalidProtocolBufferException e) {
                return Verdict.rejected("malformed-policy", "not an ImplicitMetaPolicy: " + e.getMessage());
            }
        }

        private static int threshold(org.hyperledger.fabric.protos.common.ImplicitMetaPolicy message, int groups) {
            return switch (message.getRule()) {
                case ANY -> Math.min(1, groups);
                case ALL -> groups;
                case MAJORITY -> groups == 0 ? 0 : groups / 2 + 1;
                case UNRECOGNIZED -> 0;
            };
        }

        @Override
        public Optional<Rejection> evaluate(List<? extends Signatory> signatories) {
            int satisfied = 0;
            for (Policy policy : policies) {
                if (satisfied == needed && needed > 0) {
                    break;
                }
                if (policy.evaluate(signatories).isEmpty()) {
                    satisfied++;
                }
            }
            return satisfied == needed
                    ? Optional.empty()
                    : Optional.of(new Rejection(
                            "policy-not-satisfied",
                            "implicit policy evaluation failed - " + satisfied
                                    + " sub-policies were satisfied, but this policy requires " + needed + " of the '"
                                    + subPolicy + "' sub-policies to be satisfied"));
        }

        @Override
        public boolean dependsOnRelease() {
            return policies.stream().anyMatch(Policy::dependsOnRelease);
        }

        @Override
        public Demand demand() {
            return new Demand.OutOf(
                    needed, policies.stream().map(Policy::demand).toList());
        }
    }
}
