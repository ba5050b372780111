package dev.grapevine.services;

import com.google.protobuf.ByteString;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.Msps;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.proto.Rejection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Remembers which identities satisfy which policies of a configuration. A client asks for the same right again and again, and the policy of that
 * right usually goes through all organisations. Safe from any thread.
 */
final class Grants {
    /** Each configuration has its own object of MSPs, and the grants of its policies go with that object. */
    private final Map<Msps, Map<String, DigestCache<Boolean>>> byConfiguration = new WeakHashMap<>();

    /** Why a serialised identity alone does not satisfy a policy; empty if it does. */
    Optional<Rejection> refusal(ChannelConfig config, String policy, ByteString identity) {
        return cached(
                config,
                policy,
                identity,
                rules -> rules.evaluate(config.msps().deserializeAny(identity).accepted().stream()
                        .<Signatory>map(
                                known -> principal -> known.satisfies(principal).isEmpty())
                        .toList()));
    }

    /**
     * Why a request does not satisfy a policy; empty if it does. A request with a bad signature neither uses nor earns a grant.
     *
     * @param signer the result of checking this identity's signature under this configuration
     */
    Optional<Rejection> refusal(ChannelConfig config, String policy, ByteString identity, SignatureSet signer) {
        return signer.isEmpty()
                ? signer.evaluate(config.policy(policy))
                : cached(config, policy, identity, signer::evaluate);
    }

    private Optional<Rejection> cached(
            ChannelConfig config,
            String policy,
            ByteString identity,
            Function<Policy, Optional<Rejection>> evaluation) {
        DigestCache<Boolean> granted = of(config, policy);
        if (granted.get(identity) != null) {
            return Optional.empty();
        }
        Optional<Rejection> refusal = evaluation.apply(config.policy(policy));
        if (refusal.isEmpty()) {
            granted.put(identity, true, 0);
        }
        return refusal;
    }

    private synchronized DigestCache<Boolean> of(ChannelConfig config, String policy) {
        return byConfiguration
                .computeIfAbsent(config.msps(), first -> new HashMap<>())
                .computeIfAbsent(policy, first -> new DigestCache<>());
    }
}
