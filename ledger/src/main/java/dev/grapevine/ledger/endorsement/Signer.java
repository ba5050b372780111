package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.proto.MspId;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** An identity of the channel whose signatures can be checked. Two signers are equal if they have the same certificate of one organisation. */
public final class Signer implements Signatory {
    private final Identity identity;
    private final MspId mspId;
    private final ByteString certificate;

    Signer(Identity identity) {
        this.identity = identity;
        this.mspId = identity.mspId();
        this.certificate = identity.identifier();
    }

    /** Whether the organisation recognises the certificate: not revoked, and with the required role. Signatures are another matter. */
    boolean isValid() {
        return identity.validate().isEmpty();
    }

    boolean hasSigned(SignedData signed) {
        return identity.verify(signed.signature(), signed.data());
    }

    BooleanSupplier hasSigned(SignedData signed, SignatureBatch batch) {
        return identity.verifyIn(batch, signed.signature(), signed.data());
    }

    @Override
    public boolean satisfies(MSPPrincipal principal) {
        return identity.satisfies(principal).isEmpty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Signer that && certificate.equals(that.certificate) && mspId.equals(that.mspId);
    }

    @Override
    public int hashCode() {
        return certificate.hashCode();
    }

    @Override
    public String toString() {
        return identity.toString();
    }
}
