package dev.grapevine.crypto.policy;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * A signature policy of a configuration that is nested too deeply for a thread's usual stack. Any thread may evaluate it.
 */
record DeepPolicy(SignaturePolicy policy) implements Policy {
    /** Compiles a serialised common.SignaturePolicyEnvelope of any depth that Go reads. */
    static Verdict<? extends Policy> parse(ByteString envelope) {
        Verdict<SignaturePolicy> usual = SignaturePolicy.parse(envelope);
        return usual.isAccepted()
                ? usual
                : DeepStack.call(() -> SignaturePolicy.parseUnbounded(envelope)).map(DeepPolicy::new);
    }

    @Override
    public Optional<Rejection> evaluate(List<? extends Signatory> signatories) {
        return DeepStack.call(() -> policy.evaluate(signatories));
    }

    @Override
    public Demand demand() {
        return new Demand.TooDeep();
    }
}
