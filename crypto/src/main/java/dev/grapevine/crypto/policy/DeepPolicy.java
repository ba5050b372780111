package dev.grapevine.crypto.policy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * A signature policy of a configuration that is nested too deeply for a thread's usual stack. Any thread may evaluate it.
 */
record DeepPolicy(SignaturePolicy policy) implements Policy {
    /** Compiles a serialised common.SignaturePolicyEnvelope of any depth that Go reads. */
    static Verdict<? extends Policy> parse(ByteString envelope, FabricRules rules) {
        Verdict<SignaturePolicy> usual = SignaturePolicy.parse(envelope);
        return usual.isAccepted()
                ? usual.value().under(rules)
                : DeepStack.call(() -> SignaturePolicy.parseUnbounded(envelope))
                        .then(deep -> deep.under(rules))
                        .map(DeepPolicy::new);
    }

    @Override
    public Optional<Rejection> evaluate(List<? extends Signatory> signatories) {
        return DeepStack.call(() -> policy.evaluate(signatories));
    }

    @Override
    public boolean dependsOnRelease() {
        return policy.dependsOnRelease();
    }

    @Override
    public Demand demand() {
        return new Demand.TooDeep();
    }
}
