package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.msp.ForeignIdentity;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.proto.Rejection;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/**
 * An identity of the channel whose signatures can be checked. Two signers are equal if they have the same certificate or pseudonym of one
 * organisation.
 */
public final class Signer implements Signatory {
    private final MspIdentity identity;
    private final ByteString key;
    private final ByteString digest;

    Signer(MspIdentity identity) {
        this.identity = identity;
        this.key = Sha256.of(
                Sha256.of(identity.identifier()),
                ByteString.copyFromUtf8(identity.mspId().name()));
        this.digest = identity instanceof Identity ? key : Sha256.of(key, identity.canonical());
    }

    /** Returns a digest of all that decides which principals the signer satisfies. Equal pseudonyms may come with different roles and proofs. */
    ByteString digest() {
        return digest;
    }

    MspIdentity identity() {
        return identity;
    }

    /** Whether the organisation recognises the certificate or the credential. Signatures are another matter. */
    boolean isValid() {
        return identity.validate().isEmpty();
    }

    /** A foreign identity is assumed to have signed, so that a policy that needs it stops in {@link #satisfies}. */
    boolean hasSigned(SignedData signed) {
        return identity instanceof ForeignIdentity || identity.verify(signed.signature(), signed.data());
    }

    BooleanSupplier hasSigned(SignedData signed, SignatureBatch batch) {
        return identity instanceof ForeignIdentity
                ? () -> true
                : identity.verifyIn(batch, signed.signature(), signed.data());
    }

    /** @throws UndecidableException if only a check of a foreign identity could tell */
    @Override
    public boolean satisfies(MSPPrincipal principal) {
        Optional<Rejection> refusal = identity.satisfies(principal);
        if (identity instanceof ForeignIdentity foreign && refusal.equals(foreign.validate())) {
            throw new UndecidableException(SignerText.undecidable("an endorser", foreign));
        }
        return refusal.isEmpty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Signer that && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }

    @Override
    public String toString() {
        return identity.toString();
    }
}
