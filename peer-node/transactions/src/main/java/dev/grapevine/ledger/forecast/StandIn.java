package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.MspId;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** A member whose certificate is not known, and of whom only the organisation and the role are assumed. */
record StandIn(MspId mspId, NodeRole role) implements Signer {
    @Override
    public boolean isValid(ChannelConfig config) {
        return config.msps().has(mspId);
    }

    @Override
    public boolean satisfies(ChannelConfig config, MSPPrincipal principal) {
        return isValid(config)
                && (principal.equals(SignaturePolicy.role(mspId.name(), MSPRoleType.MEMBER))
                        || (principal.equals(SignaturePolicy.role(mspId.name(), MSPRoleType.valueOf(role.name())))
                                && config.msps()
                                        .msp(mspId)
                                        .filter(msp -> msp.lacksRole(principal))
                                        .isEmpty()));
    }

    /** Whether a policy asks more of this organisation's members than a role, so that only a certificate can show whether they satisfy it. */
    boolean isTooVagueFor(Policy policy) {
        return Principals.beyondRoles(policy).stream()
                .anyMatch(principal -> SignaturePolicy.organisation(principal)
                        .map(mspId::equals)
                        .orElse(true));
    }

    @Override
    public String toString() {
        return "the " + (role == NodeRole.ADMIN ? "administrator" : role.unit()) + "s of " + mspId;
    }
}
