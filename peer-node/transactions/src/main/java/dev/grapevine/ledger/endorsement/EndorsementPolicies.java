package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.policy.DeepStack;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.PolicyTree;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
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

    private final PolicyTree channel;
    private final DigestCache<Boolean> outcomes = new DigestCache<>();

    /** @param channel the policies of the configuration, to which others refer by name */
    public EndorsementPolicies(PolicyTree channel) {
        this.channel = channel;
    }

    /** Returns a test of many policies that goes through the endorsers only for a policy that is new to them. */
    Predicate<ByteString> satisfiedBy(List<Signer> endorsers) {
        ByteString[] each = new ByteString[endorsers.size()];
        Arrays.setAll(each, index -> endorsers.get(index).digest());
        ByteString digest = Sha256.of(each);
        return policy -> {
            ByteString question = digest.concat(policy);
            Boolean outcome = outcomes.get(question);
            if (outcome == null) {
                outcome = DeepStack.call(policy.size(), () -> evaluate(policy, endorsers));
                outcomes.put(question, outcome, 0);
            }
            return outcome;
        };
    }

    private boolean evaluate(ByteString policy, List<Signer> endorsers) {
        return parse(policy)
                .flatMap(this::compile)
                .filter(compiled -> compiled.evaluate(endorsers).isEmpty())
                .isPresent();
    }

    static Optional<ApplicationPolicy> parse(ByteString serialized) {
        return Optional.ofNullable(Fields.read(APPLICATION_POLICY, serialized))
                .map(fields -> fields.toMessage(ApplicationPolicy.parser()));
    }

    Optional<? extends Policy> compile(ApplicationPolicy policy) {
        return switch (policy.getTypeCase()) {
            case SIGNATURE_POLICY ->
                SignaturePolicy.compileUnbounded(policy.getSignaturePolicy()).accepted();
            case CHANNEL_CONFIG_POLICY_REFERENCE -> channel.find(policy.getChannelConfigPolicyReference());
            case TYPE_NOT_SET -> Optional.empty();
        };
    }
}
