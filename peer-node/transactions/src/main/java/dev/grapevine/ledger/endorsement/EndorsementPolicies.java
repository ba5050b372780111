package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.policy.DeepStack;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.PolicyTree;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.form.UndecidableException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;

/**
 * Evaluates the policies of chaincodes, collections and keys under one configuration of a channel. The outcome depends on the order
 * of the endorsers, so each policy is evaluated once for each ordered list of them. One thread at a time.
 */
public final class EndorsementPolicies {
    private static final MessageType APPLICATION_POLICY = MessageType.of(ApplicationPolicy.getDescriptor());

    /** The levels of messages that a {@link DeepStack} holds. Fabric v2.5 has no limit but its own stack. */
    static final int MAX_DEPTH = 40_000;

    private final PolicyTree channel;
    private final DigestCache<Outcome> outcomes = new DigestCache<>();
    private long differencesMet;

    private record Outcome(boolean isSatisfied, boolean dependsOnRelease) {}

    /** @param channel the policies of the configuration, to which others refer by name */
    public EndorsementPolicies(PolicyTree channel) {
        this.channel = channel;
    }

    /** Counts the evaluations, cached ones too, of policies that two releases of Fabric may judge differently for the same endorsers. */
    public long differencesMet() {
        return differencesMet;
    }

    /** Returns a test of many policies that goes through the endorsers only for a policy that is new to them. */
    Predicate<ByteString> satisfiedBy(List<Signer> endorsers) {
        ByteString[] each = new ByteString[endorsers.size()];
        Arrays.setAll(each, index -> endorsers.get(index).digest());
        ByteString digest = Sha256.of(each);
        return policy -> {
            ByteString question = digest.concat(policy);
            Outcome outcome = outcomes.get(question);
            if (outcome == null) {
                outcome = DeepStack.call(policy.size(), () -> evaluate(policy, endorsers));
                outcomes.put(question, outcome, 0);
            }
            differencesMet += outcome.dependsOnRelease() ? 1 : 0;
            return outcome.isSatisfied();
        };
    }

    private Outcome evaluate(ByteString serialized, List<Signer> endorsers) {
        boolean isDeep =
                serialized.size() > Fields.MAX_DEPTH && Fields.depth(APPLICATION_POLICY, serialized) > Fields.MAX_DEPTH;
        Optional<Policy> policy =
                (isDeep ? parseDeep(serialized) : parse(serialized)).flatMap(this::compileForAnyRelease);
        return new Outcome(
                policy.flatMap(this::ofThisRelease)
                        .filter(compiled -> compiled.evaluate(endorsers).isEmpty())
                        .isPresent(),
                isDeep || policy.filter(Policy::dependsOnRelease).isPresent());
    }

    /** Only Fabric v2.5 reads a policy that is nested beyond the usual limit of protobuf. */
    private Optional<ApplicationPolicy> parseDeep(ByteString serialized) {
        if (channel.rules().has(Change.V3_LIBRARIES)) {
            return Optional.empty();
        }
        if (Fields.depth(APPLICATION_POLICY, serialized) > MAX_DEPTH) {
            throw new UndecidableException(
                    "an endorsement policy has more than " + MAX_DEPTH
                            + " levels of messages, which this peer cannot evaluate as Fabric v2.5 does. Join the channel from a later snapshot");
        }
        return parse(serialized, MAX_DEPTH);
    }

    static Optional<ApplicationPolicy> parse(ByteString serialized) {
        return parse(serialized, Fields.MAX_DEPTH);
    }

    private static Optional<ApplicationPolicy> parse(ByteString serialized, int maxDepth) {
        return Optional.ofNullable(Fields.read(APPLICATION_POLICY, serialized, maxDepth))
                .map(fields -> fields.toMessage(ApplicationPolicy.parser()));
    }

    Optional<Policy> compile(ApplicationPolicy policy) {
        return compileForAnyRelease(policy).flatMap(this::ofThisRelease);
    }

    private Optional<Policy> ofThisRelease(Policy policy) {
        return policy instanceof SignaturePolicy own
                        && !own.under(channel.rules()).isAccepted()
                ? Optional.empty()
                : Optional.of(policy);
    }

    private Optional<Policy> compileForAnyRelease(ApplicationPolicy policy) {
        return switch (policy.getTypeCase()) {
            case SIGNATURE_POLICY ->
                SignaturePolicy.compileUnbounded(policy.getSignaturePolicy())
                        .accepted()
                        .map(Policy.class::cast);
            case CHANNEL_CONFIG_POLICY_REFERENCE -> channel.find(policy.getChannelConfigPolicyReference());
            case TYPE_NOT_SET -> Optional.empty();
        };
    }
}
