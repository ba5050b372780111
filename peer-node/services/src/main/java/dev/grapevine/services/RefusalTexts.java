package dev.grapevine.services;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.AccessControl.LocalRole;
import java.util.Set;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** The texts with which a Go peer refuses access. Clients and scripts match them, so our explanation follows the whole text. */
public final class RefusalTexts {
    /** The reasons for which an MSP cannot deserialise an identity. */
    private static final Set<String> UNKNOWN_CALLER = Set.of(
            Msp.OTHER_ORGANISATION,
            Rejection.UNKNOWN_ORGANISATION,
            "malformed-identity",
            "malformed-certificate",
            "unsupported-key");

    private RefusalTexts() {}

    /** The creator of a proposal lacks a role in this peer's organisation. */
    public static String ofLocalProposal(LocalRole role, Rejection why) {
        return UNKNOWN_CALLER.contains(why.reason())
                ? "Failed deserializing proposal creator" + channelless(role, why)
                : "Failed verifying that proposal's creator satisfies local MSP principal" + channelless(role, why);
    }

    /** The signer of another request lacks a role in this peer's organisation. */
    public static String ofLocalRequest(LocalRole role, Rejection why) {
        return UNKNOWN_CALLER.contains(why.reason())
                ? "failed deserializing signed data identity" + channelless(role, why)
                : "failed verifying that the signed data identity satisfies local MSP principal"
                        + channelless(role, why);
    }

    private static String channelless(LocalRole role, Rejection why) {
        return " during channelless check policy with policy [" + (role == LocalRole.ADMIN ? "Admins" : "Members")
                + "]: [" + why.detail() + "]";
    }

    /** The creator of a proposal is unknown or invalid, or has not signed it. */
    static String ofCreator(String channel, ByteString creator, Rejection why) {
        if (why.reason().equals("expired-certificate")) {
            return "proposal client identity expired; " + why.detail();
        }
        String organisation =
                UNKNOWN_CALLER.contains(why.reason()) ? "unknown, creator is malformed" : "[" + mspId(creator) + "]";
        return "access denied: channel [" + channel + "] creator org " + organisation
                + (why.detail().isEmpty() ? "" : "; " + why.detail());
    }

    private static String mspId(ByteString identity) {
        try {
            return SerializedIdentity.parseFrom(identity).getMspid();
        } catch (InvalidProtocolBufferException malformed) {
            return "";
        }
    }

    /** The caller does not satisfy the policy that a channel's ACLs name for a resource. */
    static String ofAcl(String policy, Rejection why) {
        return "failed evaluating policy on signed data during check policy [" + policy + "]: [" + why.detail() + "]";
    }

    /** The caller does not satisfy the default policy of a resource. */
    static String ofDefaultPolicy(String channel, String policy, Rejection why) {
        return "Failed evaluating policy on signed data during check policy on channel [" + channel + "] with policy ["
                + policy + "]: [" + why.detail() + "]";
    }
}
