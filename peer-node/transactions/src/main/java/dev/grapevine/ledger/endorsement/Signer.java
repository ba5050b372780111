package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Sha256;
import dev.grapevine.proto.cache.DigestCache;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.jspecify.annotations.Nullable;

/** An identity of the channel whose signatures can be checked. Two signers are equal if they have the same certificate of one organisation. */
public final class Signer implements Signatory {
    /** Null for the holder of an Idemix credential, whose signatures are taken as good until a policy asks for one. */
    private final @Nullable Identity identity;

    private final MspId mspId;
    private final ByteString digest;

    Signer(Identity identity) {
        this.identity = identity;
        this.mspId = identity.mspId();
        this.digest = digest(mspId, identity.identifier());
    }

    private Signer(MspId idemix) {
        this.identity = null;
        this.mspId = idemix;
        this.digest = digest(idemix, ByteString.EMPTY);
    }

    private static ByteString digest(MspId mspId, ByteString certificate) {
        return Sha256.of(Sha256.of(certificate), ByteString.copyFromUtf8(mspId.name()));
    }

    /** Returns a digest that equal signers have in common. */
    ByteString digest() {
        return digest;
    }

    /** Caches this signer for a serialised identity, unless its certificate is too large. */
    void cacheIn(DigestCache<Optional<Signer>> cache, ByteString serialized) {
        if (identity == null) {
            cache.put(serialized, Optional.of(this), digest.size());
        } else {
            identity.cacheIn(cache, serialized, Optional.of(this));
        }
    }

    /** Stands for every identity that names an Idemix MSP. */
    static Signer ofIdemix(MspId mspId) {
        return new Signer(mspId);
    }

    /** Returns the identity, or nothing for the holder of an Idemix credential. */
    Optional<Identity> identity() {
        return Optional.ofNullable(identity);
    }

    boolean isIdemix() {
        return identity == null;
    }

    /** Whether the organisation recognises the certificate: not revoked, and with the required role. Signatures are another matter. */
    boolean isValid() {
        return identity != null && identity.validate().isEmpty();
    }

    boolean hasSigned(SignedData signed) {
        return identity == null || identity.verify(signed.signature(), signed.data());
    }

    BooleanSupplier hasSigned(SignedData signed, SignatureBatch batch) {
        return identity == null ? () -> true : identity.verifyIn(batch, signed.signature(), signed.data());
    }

    /** @throws UndecidableException if the answer depends on an Idemix credential */
    @Override
    public boolean satisfies(MSPPrincipal principal) {
        if (identity != null) {
            return identity.satisfies(principal).isEmpty();
        }
        // Any client can add such an endorsement, so it must not stop validation where it cannot count.
        if (SignaturePolicy.organisation(principal)
                        .filter(named -> !named.equals(mspId))
                        .isPresent()
                || principal.equals(SignaturePolicy.role(mspId.name(), MSPRoleType.PEER))) {
            return false;
        }
        throw new UndecidableException("an endorsement policy asks for the signature of an Idemix identity of " + mspId
                + ", and this peer verifies only X.509 identities");
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Signer that && digest.equals(that.digest);
    }

    @Override
    public int hashCode() {
        return digest.hashCode();
    }

    @Override
    public String toString() {
        return identity == null ? "an Idemix identity of " + mspId : identity.toString();
    }
}
