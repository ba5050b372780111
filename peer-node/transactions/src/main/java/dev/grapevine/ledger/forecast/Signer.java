package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.MspId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** Somebody who can sign on a channel. */
sealed interface Signer permits KnownMember, StandIn {
    MspId mspId();

    boolean isValid(ChannelConfig config);

    boolean satisfies(ChannelConfig config, MSPPrincipal principal);

    default boolean hasRole(ChannelConfig config, MSPRoleType role) {
        return satisfies(config, SignaturePolicy.role(mspId().name(), role));
    }

    default Signatory under(ChannelConfig config) {
        return principal -> satisfies(config, principal);
    }

    /** Whether this signature alone satisfies a policy, as it must for a request or a Raft block. */
    default boolean suffices(ChannelConfig config, String policy) {
        return config.policy(policy).evaluate(List.of(under(config))).isEmpty();
    }

    default Set<Right> rights(ChannelConfig config, boolean isInMaintenance) {
        Set<Right> rights = EnumSet.allOf(Right.class);
        rights.removeIf(right -> !right.policy(isInMaintenance)
                .map(policy -> suffices(config, policy))
                .orElseGet(() -> right == Right.MEMBER ? isValid(config) : hasRole(config, MSPRoleType.ADMIN)));
        return rights;
    }
}
