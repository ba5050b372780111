package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.base.cache.CacheBudget;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.config.Msps;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.reason.Wording;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Checks signatures under one configuration of a channel. Identities are cached, so a new configuration needs a new object.
 * Safe from any thread.
 */
public final class Signatures {
    private static final MessageType IDENTITY = MessageType.of(SerializedIdentity.getDescriptor());

    /** The endorsers of a transaction whose Idemix proofs are checked on a worker. Further proofs wait until a policy asks for them. */
    private static final int EARLY_PROOFS = 8;

    private final Msps msps;

    /** The findings by serialised identity. */
    private final DigestCache<Known> cache;

    /**
     * @param signer empty if the identity was refused
     * @param dependsOnRelease for a certificate. An Idemix identity is asked anew with each signature
     */
    private record Known(Optional<Signer> signer, boolean dependsOnRelease) {}

    private record Claim(Signer signer, BooleanSupplier isGood) {}

    public Signatures(Msps msps) {
        this(msps, CacheBudget.PROCESS);
    }

    Signatures(Msps msps, CacheBudget budget) {
        this.msps = msps;
        this.cache = new DigestCache<>(budget);
    }

    /** Adds a signature to a batch. The result says whether it is the signature of a valid member of the channel. */
    public BooleanSupplier isByMember(SignedData signed, SignatureBatch batch) {
        Optional<Signer> member = signed.signature().isEmpty()
                ? Optional.empty()
                : signer(signed.identity()).filter(Signer::isValid);
        return member.isPresent() ? member.get().hasSigned(signed, batch) : () -> false;
    }

    /**
     * Adds signatures to a batch. The result lists those whose signatures are good, each once, in the order of the signatures. A bad signature does
     * not use its signer up: a good one may follow.
     */
    public Supplier<List<Signer>> signers(List<SignedData> signatures, SignatureBatch batch) {
        List<Claim> claims = new ArrayList<>(signatures.size());
        Set<Signer> seen = new HashSet<>();
        for (SignedData signed : signatures) {
            // A signer's further signatures matter only if its first is bad, so they stay out of the batch.
            signer(signed.identity())
                    .ifPresent(signer -> claims.add(new Claim(
                            signer,
                            seen.add(signer) ? signer.hasSigned(signed, batch) : () -> signer.hasSigned(signed))));
        }
        return () -> {
            Set<Signer> signers = new LinkedHashSet<>();
            for (Claim claim : claims) {
                if (!signers.contains(claim.signer()) && claim.isGood().getAsBoolean()) {
                    signers.add(claim.signer());
                }
            }
            if (msps.hasIdemix()) {
                signers.stream().limit(EARLY_PROOFS).forEach(Signer::isValid);
            }
            return List.copyOf(signers);
        };
    }

    /**
     * Whether two releases of Fabric may judge this signer or its signature differently. It costs one hash of a known certificate, and uses
     * the cached results of an Idemix identity.
     */
    public boolean dependsOnRelease(SignedData signed) {
        return msps.isIdemix(signed.identity())
                ? msps.dependOnRelease(signed)
                : known(signed.identity()).dependsOnRelease();
    }

    /** Returns a reason with the code NOT_VALIDATED if the creator's MSP has a foreign issuer, because a Go peer may accept the signature. */
    public Optional<Reason> whyUndecidable(SignedData signed) {
        return msps.foreign(signed.identity())
                .filter(foreign -> !signed.signature().isEmpty())
                .map(foreign ->
                        new Reason(TxValidationCode.NOT_VALIDATED, SignerText.undecidable("a creator", foreign)));
    }

    /** Explains why a signature is not {@linkplain #isByMember by a member}. */
    public Reason whyNotByMember(SignedData signed) {
        return Wording.guarded(
                TxValidationCode.BAD_CREATOR_SIGNATURE,
                () -> signer(signed.identity())
                        .map(creator -> "The creator is " + SignerText.of(creator) + ", but "
                                + (signed.signature().isEmpty()
                                        ? "the transaction has no signature"
                                        : creator.identity()
                                                .validate()
                                                .map(SignerText::of)
                                                .orElse(SignerText.BAD_SIGNATURE))
                                + ".")
                        .orElseGet(() -> "The creator is no member of the channel, because "
                                + whyUnknown(signed.identity()) + "."));
    }

    /** Explains, as a clause, why an identity has no {@link #signer}. */
    String whyUnknown(ByteString serialized) {
        Verdict<MspIdentity> identity = msps.deserializeAny(serialized);
        return identity.isAccepted() ? "its identity is malformed" : SignerText.of(identity.rejection());
    }

    Optional<Signer> signer(ByteString serialized) {
        return known(serialized).signer();
    }

    private Known known(ByteString serialized) {
        Known known = cache.get(serialized);
        if (known != null) {
            return known;
        }
        Optional<Signer> signer = deserialize(serialized);
        if (signer.isEmpty()) {
            known = new Known(
                    signer,
                    !msps.isIdemix(serialized)
                            && msps.dependOnRelease(new SignedData(serialized, ByteString.EMPTY, ByteString.EMPTY)));
            cache.put(serialized, known, 0);
        } else if (signer.get().identity() instanceof Identity certificate) {
            known = new Known(signer, certificate.dependsOnRelease());
            certificate.cacheIn(cache, serialized, known);
        } else {
            known = new Known(signer, false);
        }
        return known;
    }

    private Optional<Signer> deserialize(ByteString serialized) {
        Fields identity = Fields.read(IDENTITY, serialized);
        ByteString organisation =
                identity == null ? ByteString.EMPTY : identity.bytes(SerializedIdentity.MSPID_FIELD_NUMBER);
        if (identity == null || organisation.isEmpty()) {
            return Optional.empty();
        }
        SerializedIdentity known = SerializedIdentity.newBuilder()
                .setMspidBytes(organisation)
                .setIdBytes(identity.bytes(SerializedIdentity.ID_BYTES_FIELD_NUMBER))
                .build();
        ByteString rewritten = known.toByteString();
        return msps.deserializeAny(rewritten)
                .accepted()
                .or(() -> msps.foreign(rewritten))
                .map(Signer::new);
    }
}
