package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.Msps;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.ledger.form.Fields;
import dev.grapevine.ledger.form.MessageType;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Sha256;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Checks signatures under one configuration of a channel. Each identity is evaluated once; a new configuration needs a new object.
 * Safe from any thread.
 */
public final class Signatures {
    /** Identities that are remembered, those that were refused included. With more, a new one replaces an arbitrary other. */
    private static final int MAX_REMEMBERED = 10_000;

    private static final MessageType IDENTITY = MessageType.of(SerializedIdentity.getDescriptor());

    private final Msps msps;

    /** By the digest of the serialised identity, which is quicker to compute than its hash code, and which nobody can make collide. */
    private final Map<ByteString, Optional<Signer>> remembered = new ConcurrentHashMap<>();

    /** The keys of {@link #remembered}. Forgetting the eldest, or all, would leave no hits if more clients than this take turns. */
    private final AtomicReferenceArray<@Nullable ByteString> places;

    private final AtomicInteger taken = new AtomicInteger();

    private record Claim(Signer signer, BooleanSupplier isGood) {}

    public Signatures(Msps msps) {
        this(msps, MAX_REMEMBERED);
    }

    Signatures(Msps msps, int capacity) {
        this.msps = msps;
        this.places = new AtomicReferenceArray<>(capacity);
    }

    /** Adds a signature to a batch. The result says whether it is the signature of a valid member of the channel. */
    public BooleanSupplier isByMember(SignedData signed, SignatureBatch batch) {
        Optional<Signer> member = signed.signature().isEmpty()
                ? Optional.empty()
                : signer(signed.identity()).filter(Signer::isValid);
        return member.isPresent() ? member.get().hasSigned(signed, batch) : () -> false;
    }

    /** Whether a signature claims to be by a member of one of the channel's Idemix MSPs. */
    public boolean isByIdemixIdentity(SignedData signed) {
        return !msps.idemix().isEmpty()
                && !signed.signature().isEmpty()
                && signer(signed.identity()).filter(Signer::isIdemix).isPresent();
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
            List<Signer> signers = new ArrayList<>(claims.size());
            for (Claim claim : claims) {
                if (!signers.contains(claim.signer()) && claim.isGood().getAsBoolean()) {
                    signers.add(claim.signer());
                }
            }
            return signers;
        };
    }

    private Optional<Signer> signer(ByteString serialized) {
        ByteString digest = Sha256.of(serialized);
        Optional<Signer> known = remembered.get(digest);
        if (known != null) {
            return known;
        }
        // The signer must not hold on to the block that its certificate came in.
        ByteString copy = ByteString.copyFrom(serialized.toByteArray());
        Optional<Signer> signer = deserialize(copy);
        if (remembered.putIfAbsent(digest, signer) == null) {
            makeRoomFor(digest);
        }
        return signer;
    }

    private void makeRoomFor(ByteString digest) {
        int capacity = places.length();
        int free = taken.getAndUpdate(count -> Math.min(count + 1, capacity));
        int place = free < capacity ? free : Math.floorMod(digest.hashCode(), capacity);
        ByteString replaced = places.getAndSet(place, digest);
        if (replaced != null) {
            remembered.remove(replaced);
        }
    }

    private Optional<Signer> deserialize(ByteString serialized) {
        Fields identity = Fields.read(IDENTITY, serialized);
        ByteString organisation =
                identity == null ? ByteString.EMPTY : identity.bytes(SerializedIdentity.MSPID_FIELD_NUMBER);
        if (identity == null || organisation.isEmpty()) {
            return Optional.empty();
        }
        MspId mspId = new MspId(organisation.toStringUtf8());
        if (msps.idemix().containsValue(mspId)) {
            return Optional.of(Signer.ofIdemix(mspId));
        }
        return msps.msp(mspId)
                .flatMap(msp -> msp.deserialize(SerializedIdentity.newBuilder()
                                .setMspidBytes(organisation)
                                .setIdBytes(identity.bytes(SerializedIdentity.ID_BYTES_FIELD_NUMBER))
                                .build())
                        .accepted())
                .map(Signer::new);
    }
}
