package dev.grapevine.services;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.Msps;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.proto.BoundedMap;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Sha256;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Remembers which identities satisfy which policies of a configuration. A client asks for the same right again and again, and the policy of that
 * right usually goes through all organisations. Safe from any thread.
 */
final class Grants {
    /** This limit applies to each configuration. A client of the gateway needs three grants. */
    private static final int MAX_REMEMBERED = 3000;

    /** @param identity the digest of a serialised identity, which holds on to no request */
    private record Grant(String policy, ByteString identity) {}

    /** Each configuration has its own object of MSPs, and the grants go with that object. */
    private final Map<Msps, Set<Grant>> byConfiguration = new WeakHashMap<>();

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
        Set<Grant> granted = of(config);
        Grant grant = new Grant(policy, Sha256.of(identity));
        if (granted.contains(grant)) {
            return Optional.empty();
        }
        Optional<Rejection> refusal = evaluation.apply(config.policy(policy));
        if (refusal.isEmpty()) {
            granted.add(grant);
        }
        return refusal;
    }

    private synchronized Set<Grant> of(ChannelConfig config) {
        return byConfiguration.computeIfAbsent(
                config.msps(),
                first -> Collections.synchronizedSet(Collections.newSetFromMap(BoundedMap.ofLastPut(MAX_REMEMBERED))));
    }
}
