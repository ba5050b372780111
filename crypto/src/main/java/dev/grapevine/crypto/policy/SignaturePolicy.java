package dev.grapevine.crypto.policy;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.msp.CombinedPrincipals;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.OrganizationUnit;
import org.hyperledger.fabric.protos.common.SignaturePolicy.NOutOf;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * "So many of these principals have signed", nested at will. Identities are assigned to principals from left to right,
 * greedily and each at most once; a branch that fails gives back what it had taken; every branch is tried, also when enough
 * have succeeded. There is no search for a better assignment: Fabric does none.
 */
public final class SignaturePolicy implements Policy {
    /** Deepest nesting that any thread's stack holds. Fabric sets no limit of its own; real policies have three or four levels. */
    public static final int MAX_DEPTH = 250;

    /** Most rules and principals that {@link #compile} accepts, which bounds what one evaluation costs. */
    public static final int MAX_RULES = 10_000;

    /** The levels of messages that Go reads below the outermost one. */
    private static final int GO_MESSAGE_DEPTH = 9_999;

    private static final Rejection UNSATISFIED =
            new Rejection("policy-not-satisfied", "signature set did not satisfy policy");

    private final Rule root;
    private final List<MSPPrincipal> principals;
    private final boolean hasNegativeThreshold;

    private SignaturePolicy(Rule root, List<MSPPrincipal> principals, boolean hasNegativeThreshold) {
        this.root = root;
        this.principals = principals;
        this.hasNegativeThreshold = hasNegativeThreshold;
    }

    /** Compiles a serialised common.SignaturePolicyEnvelope of a channel configuration, which must have version 0 and may be of any size. */
    public static Verdict<SignaturePolicy> parse(ByteString envelope) {
        return parse(envelope, GoProtobuf.MAX_DEPTH, MAX_DEPTH);
    }

    /** As {@link #parse(ByteString)}, to any depth that Go reads. The caller provides the stack. */
    static Verdict<SignaturePolicy> parseUnbounded(ByteString envelope) {
        return parse(envelope, GO_MESSAGE_DEPTH, Integer.MAX_VALUE);
    }

    private static Verdict<SignaturePolicy> parse(ByteString envelope, int messageDepth, int ruleDepth) {
        try {
            SignaturePolicyEnvelope parsed =
                    GoProtobuf.parse(SignaturePolicyEnvelope.getDefaultInstance(), envelope, messageDepth);
            return parsed.getVersion() == 0
                    ? compile(parsed, ruleDepth, Integer.MAX_VALUE)
                    : Verdict.rejected(
                            "unknown-policy-version", "version " + parsed.getVersion() + "; only 0 is understood");
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-policy", "not a SignaturePolicyEnvelope: " + e.getMessage());
        }
    }

    /** A policy that so many of these must have signed for. */
    public static SignaturePolicyEnvelope outOf(int needed, List<MSPPrincipal> principals) {
        SignaturePolicyEnvelope.Builder envelope =
                SignaturePolicyEnvelope.newBuilder().addAllIdentities(principals);
        NOutOf.Builder rules = envelope.getRuleBuilder().getNOutOfBuilder().setN(needed);
        for (int index = 0; index < principals.size(); index++) {
            rules.addRulesBuilder().setSignedBy(index);
        }
        return envelope.build();
    }

    /** Whoever has a role in an organisation. */
    public static MSPPrincipal role(String mspId, MSPRoleType role) {
        return MSPPrincipal.newBuilder()
                .setPrincipalClassification(MSPPrincipal.Classification.ROLE)
                .setPrincipal(MSPRole.newBuilder()
                        .setMspIdentifier(mspId)
                        .setRole(role)
                        .build()
                        .toByteString())
                .build();
    }

    /** The organisation that a principal names; empty if it names none, as one that combines others. */
    public static Optional<MspId> organisation(MSPPrincipal principal) {
        try {
            String mspId = switch (principal.getPrincipalClassification()) {
                case ROLE ->
                    GoProtobuf.parse(MSPRole.getDefaultInstance(), principal.getPrincipal())
                            .getMspIdentifier();
                case ORGANIZATION_UNIT ->
                    GoProtobuf.parse(OrganizationUnit.getDefaultInstance(), principal.getPrincipal())
                            .getMspIdentifier();
                case IDENTITY ->
                    GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), principal.getPrincipal())
                            .getMspid();
                case ANONYMITY, COMBINED, UNRECOGNIZED -> "";
            };
            return Optional.of(mspId).filter(id -> !id.isEmpty()).map(MspId::new);
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /** Compiles a policy that has a rule and in which every index names a principal. Outside a configuration, Fabric ignores the version. */
    public static Verdict<SignaturePolicy> compile(SignaturePolicyEnvelope envelope) {
        return compile(envelope, MAX_DEPTH, MAX_RULES);
    }

    /**
     * Compiles a policy over transactions, which Fabric takes whatever its version, depth and size are. Compiling and evaluating it
     * recurse as deep as it is nested: the caller provides the stack.
     */
    public static Verdict<SignaturePolicy> compileUnbounded(SignaturePolicyEnvelope envelope) {
        return compile(envelope, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private static Verdict<SignaturePolicy> compile(SignaturePolicyEnvelope envelope, int maxDepth, int maxRules) {
        RuleCompiler compiler = new RuleCompiler(envelope.getIdentitiesList(), maxDepth, maxRules);
        return Verdict.of(() -> compiler.compile(envelope.getRule(), 1))
                .map(root -> new SignaturePolicy(root, compiler.principals, compiler.hasNegativeThreshold));
    }

    /** Returns this policy if the release compiles it. The methods that make a policy accept whatever any release accepts. */
    public Verdict<SignaturePolicy> under(FabricRules rules) {
        return hasNegativeThreshold && rules.has(Change.NO_NEGATIVE_THRESHOLD)
                ? Verdict.rejected("negative-threshold", "a rule demands a negative number of signatures")
                : Verdict.accepted(this);
    }

    @Override
    public boolean dependsOnRelease() {
        return hasNegativeThreshold || principals.stream().anyMatch(CombinedPrincipals::dependsOnRelease);
    }

    @Override
    public Optional<Rejection> evaluate(List<? extends Signatory> signatories) {
        return root.holds(signatories, new boolean[signatories.size()]) ? Optional.empty() : Optional.of(UNSATISFIED);
    }

    @Override
    public Demand demand() {
        return root.demand();
    }

    /** One node of the rule tree. */
    interface Rule {
        /**
         * Evaluates the node and marks the signatories it takes.
         *
         * @param used by position, who has been taken already; of no meaning after a failure
         */
        boolean holds(List<? extends Signatory> signatories, boolean[] used);

        Demand demand();
    }

    record SignedBy(MSPPrincipal principal) implements Rule {
        @Override
        public boolean holds(List<? extends Signatory> signatories, boolean[] used) {
            for (int index = 0; index < used.length; index++) {
                if (!used[index] && signatories.get(index).satisfies(principal)) {
                    used[index] = true;
                    return true;
                }
            }
            return false;
        }

        @Override
        public Demand demand() {
            return new Demand.SignedBy(principal);
        }
    }

    record OutOf(int needed, List<Rule> rules) implements Rule {
        @Override
        public boolean holds(List<? extends Signatory> signatories, boolean[] used) {
            int held = 0;
            for (Rule rule : rules) {
                boolean[] attempt = used.clone();
                if (rule.holds(signatories, attempt)) {
                    held++;
                    System.arraycopy(attempt, 0, used, 0, used.length);
                }
            }
            return held >= needed;
        }

        @Override
        public Demand demand() {
            return new Demand.OutOf(needed, rules.stream().map(Rule::demand).toList());
        }
    }

    /** Turns the rules of one signature policy message into the tree that is evaluated. */
    private static final class RuleCompiler {
        private final List<MSPPrincipal> principals;
        private final int maxDepth;
        private final int maxRules;
        private int rules;
        private boolean hasNegativeThreshold;

        RuleCompiler(List<MSPPrincipal> principals, int maxDepth, int maxRules) {
            this.principals = principals;
            this.maxDepth = maxDepth;
            this.maxRules = maxRules;
            this.rules = principals.size();
        }

        SignaturePolicy.Rule compile(org.hyperledger.fabric.protos.common.SignaturePolicy rule, int depth)
                throws RefusedException {
            require(depth <= maxDepth, "policy-too-deep", "nested deeper than " + SignaturePolicy.MAX_DEPTH);
            rules++;
            require(rules <= maxRules, "policy-too-large", "more than " + SignaturePolicy.MAX_RULES + " rules");
            return switch (rule.getTypeCase()) {
                case SIGNED_BY -> signedBy(rule.getSignedBy());
                case N_OUT_OF -> outOf(rule.getNOutOf(), depth);
                case TYPE_NOT_SET -> throw new RefusedException("empty-policy", "a rule of the policy is empty");
            };
        }

        private SignaturePolicy.Rule signedBy(int index) throws RefusedException {
            require(
                    index >= 0 && index < principals.size(),
                    "principal-out-of-range",
                    "a rule names principal " + index + ", but there are " + principals.size());
            return new SignaturePolicy.SignedBy(principals.get(index));
        }

        private SignaturePolicy.Rule outOf(NOutOf message, int depth) throws RefusedException {
            hasNegativeThreshold |= message.getN() < 0;
            List<SignaturePolicy.Rule> compiled = new ArrayList<>();
            for (org.hyperledger.fabric.protos.common.SignaturePolicy inner : message.getRulesList()) {
                compiled.add(compile(inner, depth + 1));
            }
            return new SignaturePolicy.OutOf(message.getN(), List.copyOf(compiled));
        }
    }
}
