package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.PolicyTree;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.form.DeepStack;
import dev.grapevine.ledger.form.Fields;
import dev.grapevine.ledger.form.MessageType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;

/**
 * Evaluates the policies of chaincodes, collections and keys under one configuration of a channel. The outcome depends on the order
 * of the endorsers, so each policy is evaluated once for each ordered list of them. One thread at a time.
 */
public final class EndorsementPolicies {
    /** Outcomes that are remembered. With more, all are forgotten and the next ones kept. */
    private static final int MAX_REMEMBERED = 10_000;

    private static final MessageType APPLICATION_POLICY = MessageType.of(ApplicationPolicy.getDescriptor());

    private final PolicyTree channel;
    private final Map<Question, Boolean> remembered = new HashMap<>();

    private record Question(ByteString policy, List<Signer> endorsers) {}

    /** @param channel the policies of the configuration, to which others refer by name */
    public EndorsementPolicies(PolicyTree channel) {
        this.channel = channel;
    }

    /**
     * Whether the endorsers satisfy a policy; what is no policy is satisfied by nobody.
     *
     * @param policy a serialised protos.ApplicationPolicy
     */
    public boolean isSatisfied(ByteString policy, List<Signer> endorsers) {
        Question question = new Question(policy, endorsers);
        Boolean known = remembered.get(question);
        if (known != null) {
            return known;
        }
        boolean outcome = DeepStack.call(policy.size(), () -> evaluate(question));
        if (remembered.size() >= MAX_REMEMBERED) {
            remembered.clear();
        }
        remembered.put(new Question(ByteString.copyFrom(policy.toByteArray()), List.copyOf(endorsers)), outcome);
        return outcome;
    }

    private boolean evaluate(Question question) {
        return compile(question.policy())
                .filter(policy -> policy.evaluate(question.endorsers()).isEmpty())
                .isPresent();
    }

    private Optional<? extends Policy> compile(ByteString serialized) {
        Fields fields = Fields.read(APPLICATION_POLICY, serialized);
        if (fields == null) {
            return Optional.empty();
        }
        ApplicationPolicy policy = fields.toMessage(ApplicationPolicy.parser());
        return switch (policy.getTypeCase()) {
            case SIGNATURE_POLICY ->
                SignaturePolicy.compileUnbounded(policy.getSignaturePolicy()).accepted();
            case CHANNEL_CONFIG_POLICY_REFERENCE -> channel.find(policy.getChannelConfigPolicyReference());
            case TYPE_NOT_SET -> Optional.empty();
        };
    }
}
