package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.ForeignIdentity;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Rejection;

/** Names signers, and the faults of their identities, within a sentence. */
final class SignerText {
    static final String BAD_SIGNATURE = "its signature does not verify";

    private static final int MAX_DETAIL = 300;

    private SignerText() {}

    static String of(Signer signer) {
        MspIdentity identity = signer.identity();
        String name = identity instanceof Identity certificate
                ? ClientText.name(ByteString.copyFromUtf8(certificate.commonName()))
                : "an Idemix identity";
        return name + " of "
                + ClientText.name(ByteString.copyFromUtf8(identity.mspId().name()));
    }

    static String undecidable(String who, ForeignIdentity identity) {
        return identity.why().detail() + ". A transaction has " + who
                + " of that MSP; use a Go peer for this channel, or join it from a later snapshot";
    }

    static String of(Rejection fault) {
        String detail = ClientText.shortened(fault.detail(), MAX_DETAIL);
        return switch (fault.reason()) {
            case "revoked-identity" -> "its certificate is revoked (" + detail + ")";
            case "unknown-authority" -> "its certificate is from an unknown CA (" + detail + ")";
            case "unknown-organisation" -> detail;
            case "not-peer", "not-client", "not-admin", "not-orderer" ->
                "it lacks the role " + fault.reason().substring("not-".length());
            case "not-in-unit" -> "it is " + detail;
            case "other-identity" -> "the policy names another identity";
            case "not-nominal" -> "it is anonymous";
            default -> "its identity is not valid (" + detail + ")";
        };
    }
}
