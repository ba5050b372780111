package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Call;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;

/** Which identities satisfy which member policies. A check takes signature work, so it is made once, on a worker. */
final class Entitlements {
    /** Pairs of a policy and an identity; with more, all are forgotten. */
    private static final int MAX_KNOWN = 100_000;

    /** The answers retain identities that the identity table has dropped. This is more than that table can hold. */
    private static final long MAX_IDENTITY_BYTES = 40L << 20;

    private final PrivateDataContext context;
    private final Runnable onKnown;
    private final Map<SignaturePolicyEnvelope, Map<ByteString, Boolean>> known = new HashMap<>();
    private final Set<ByteString> retained = new HashSet<>();
    private long retainedBytes;
    private int size;
    private int generation;
    private boolean checking;

    /** @param onKnown run when more is known */
    Entitlements(PrivateDataContext context, Runnable onKnown) {
        this.context = context;
        this.onKnown = onKnown;
    }

    /** The identities that satisfy a policy; empty until all have been checked. */
    Optional<Predicate<ByteString>> of(SignaturePolicyEnvelope policy, List<ByteString> identities) {
        Map<ByteString, Boolean> answers = known.getOrDefault(policy, Map.of());
        List<ByteString> unknown = identities.stream()
                .filter(identity -> !answers.containsKey(identity))
                .toList();
        if (unknown.isEmpty()) {
            return Optional.of(identity -> answers.getOrDefault(identity, false));
        }
        if (!checking) {
            check(policy, unknown);
        }
        return Optional.empty();
    }

    private void check(SignaturePolicyEnvelope policy, List<ByteString> identities) {
        int asked = generation;
        Call.<Map<ByteString, Boolean>>make(
                context.scheduler()::execute,
                answer -> context.workers().submit(() -> evaluate(policy, identities), answer),
                (answers, failure) -> {
                    checking = false;
                    if (answers != null && asked == generation) {
                        if (size > MAX_KNOWN || retainedBytes > MAX_IDENTITY_BYTES) {
                            forget();
                        }
                        size += answers.size();
                        answers.keySet()
                                .forEach(identity -> retainedBytes += retained.add(identity) ? identity.size() : 0);
                        known.computeIfAbsent(policy, first -> new HashMap<>()).putAll(answers);
                    }
                    if (answers != null) {
                        onKnown.run();
                    }
                });
        checking = true;
    }

    private Map<ByteString, Boolean> evaluate(SignaturePolicyEnvelope policy, List<ByteString> identities) {
        Optional<? extends Policy> compiled = SignaturePolicy.compile(policy).accepted();
        Map<ByteString, Boolean> answers = new HashMap<>();
        identities.forEach(
                identity -> answers.put(identity, compiled.isPresent() && context.satisfies(identity, compiled.get())));
        return answers;
    }

    /** The channel's configuration has changed, and the answers may have changed with it. */
    void forget() {
        known.clear();
        retained.clear();
        retainedBytes = 0;
        size = 0;
        generation++;
    }
}
