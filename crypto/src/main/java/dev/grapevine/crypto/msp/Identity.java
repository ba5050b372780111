package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.security.auth.x500.X500Principal;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that claims membership of an organisation; {@link #validate()} judges the claim. Results are remembered, since an MSP
 * never changes.
 */
public final class Identity implements MspIdentity {
    /** Anyone can pad a certificate, so larger identities are judged anew each time. */
    private static final int MAX_CACHED_BYTES = 16 * 1024;

    /** The parsed certificate and its key take several times as much memory as the serialised identity. */
    private static final int MEMORY_PER_BYTE = 8;

    /**
     * The particulars of the certificate that an MSP would take from an identity, without its validation. Code that names a signer needs this class,
     * because a client can arrange its PEM text so that other readers find another member's certificate in it, or none.
     */
    public record ClaimedCertificate(X500Principal subject, Instant notAfter) {
        /**
         * Reads the {@code id_bytes} of an msp.SerializedIdentity.
         *
         * @throws IllegalArgumentException if they hold no readable certificate, saying why
         */
        public static ClaimedCertificate of(ByteString idBytes) {
            try {
                Certificate certificate = Certificate.ofPem(idBytes);
                return new ClaimedCertificate(
                        new X500Principal(certificate.subject().toByteArray()), certificate.notAfter());
            } catch (RefusedException e) {
                throw new IllegalArgumentException(e.rejection().detail(), e);
            }
        }
    }

    private final Msp msp;
    private final PkiId pkiId;
    private final ByteString serialized;
    private final Certificate certificate;
    private final Rules rules;
    private final PayloadVerifier verifier;
    /** Digest of certificate and hash family, for the known signatures: two MSPs may share a certificate and differ in the family. */
    private final ByteString signerDigest;

    private Rules.@Nullable Judged validity;

    Identity(Msp msp, PkiId pkiId, ByteString serialized, Certificate certificate, Rules rules)
            throws RefusedException {
        this.msp = msp;
        this.pkiId = pkiId;
        // A cached identity must not retain the request or the block that it came in.
        this.serialized = isCacheable(serialized) ? ByteString.copyFrom(serialized.asReadOnlyByteBuffer()) : serialized;
        this.certificate = certificate;
        this.rules = rules;
        this.verifier = msp.verifier(certificate);
        this.signerDigest = Sha256.of(
                certificate.der(),
                ByteString.copyFromUtf8(msp.hashFamily().map(Enum::name).orElse("")));
    }

    /**
     * Whether the certificate text of an identity is in the one form that the network accepts: a single PEM block of type
     * CERTIFICATE with nothing after it, and a canonically encoded signature. Empty if it is.
     */
    public static Optional<Rejection> wellFormed(ByteString idBytes) {
        return wellFormed(idBytes, FabricRules.NEWEST);
    }

    /** As {@link #wellFormed(ByteString)}, for any release of Fabric. */
    public static Optional<Rejection> wellFormed(ByteString idBytes, FabricRules release) {
        try {
            demandWellFormed(idBytes, release);
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(e.rejection());
        }
    }

    private static void demandWellFormed(ByteString idBytes, FabricRules release) throws RefusedException {
        Pem block = Pem.first(idBytes)
                .orElseThrow(() -> new RefusedException("malformed-identity", "there is no PEM block"));
        if (!block.rest().isEmpty()) {
            throw new RefusedException("malformed-identity", "bytes follow the PEM block");
        }
        if (!block.type().equals("CERTIFICATE") && !block.type().isEmpty()) {
            throw new RefusedException("malformed-identity", "the PEM type must be CERTIFICATE, not " + block.type());
        }
        Certificate certificate = Certificate.ofDer(block.content(), release);
        boolean canonical = !certificate.isEcdsaSigned()
                || EcdsaSignature.parse(certificate.signature())
                        .map(EcdsaSignature::toDer)
                        .filter(certificate.signature()::equals)
                        .isPresent();
        if (!canonical) {
            throw new RefusedException("malformed-identity", "the certificate's signature is not canonically encoded");
        }
    }

    private static boolean isCacheable(ByteString serialized) {
        return serialized.size() <= MAX_CACHED_BYTES;
    }

    /** Caches a result that retains this identity, unless the identity is too large. */
    public <V> void cacheIn(DigestCache<V> cache, ByteString input, V result) {
        if (isCacheable(serialized)) {
            cache.put(input, result, (long) MEMORY_PER_BYTE * serialized.size());
        }
    }

    @Override
    public MspId mspId() {
        return msp.id();
    }

    /** The gossip identity, computed from the fields as received. */
    public PkiId pkiId() {
        return pkiId;
    }

    /** The msp.SerializedIdentity as received. */
    public ByteString serialized() {
        return serialized;
    }

    /** The identity as the MSP writes it: MSP ID and canonical PEM of the low-S certificate. Differs from what was received if that was not so. */
    @Override
    public ByteString canonical() {
        return SerializedIdentity.newBuilder()
                .setMspid(msp.id().name())
                .setIdBytes(certificate.pem())
                .build()
                .toByteString();
    }

    /** Fabric's identity identifier: SHA-256 of the DER of the certificate, its signature brought to low S. */
    @Override
    public ByteString identifier() {
        return msp.identifier(certificate);
    }

    Certificate canonicalCertificate() {
        return certificate;
    }

    /** The common name of the certificate's subject, which may be empty. */
    public String commonName() {
        return certificate.subjectName().commonName();
    }

    /** The last moment the certificate is good for; nothing here compares it with a clock. */
    @Override
    public Instant notAfter() {
        return certificate.notAfter();
    }

    /** Why the MSP does not recognise this identity; empty if it is valid. Found out once. */
    @Override
    public Optional<Rejection> validate() {
        return validity().fault();
    }

    private synchronized Rules.Judged validity() {
        if (validity == null) {
            validity = rules.judge(certificate);
        }
        return validity;
    }

    /** Whether the signature over the message is of this identity's key; asks nothing else. */
    @Override
    public boolean verify(ByteString signature, ByteString message) {
        return msp.knownSignatures().contains(signerDigest, signature, message) || verifier.verify(signature, message);
    }

    /** As {@link #verify}, for a message of which only the SHA-256 digest is at hand. Only an ECDSA key can have such a signature. */
    public boolean verifyDigest(ByteString signature, ByteString digest) {
        return verifier.verifyDigest(signature, digest);
    }

    @Override
    public BooleanSupplier verifyIn(SignatureBatch batch, ByteString signature, ByteString message) {
        return msp.knownSignatures().contains(signerDigest, signature, message)
                ? () -> true
                : batch.add(verifier, signature, message);
    }

    @Override
    public boolean verifyAndRemember(ByteString signature, ByteString message) {
        boolean good = verify(signature, message);
        if (good) {
            remember(signature, message);
        }
        return good;
    }

    /** Takes a signature for good without a check. */
    void remember(ByteString signature, ByteString message) {
        msp.knownSignatures().add(signerDigest, signature, message);
    }

    @Override
    public Optional<Rejection> satisfies(MSPPrincipal principal) {
        try {
            new Principals(this, rules).demand(principal);
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(e.rejection());
        }
    }

    /** The organizational units of the certificate's subject, in its order; none if it has no chain to a root. */
    public List<OrganizationalUnit> organizationalUnits() {
        return validity().units();
    }

    /** Whether it is known to be no peer: its organisation tells peers from others by their units (NodeOUs), and its own say something else. */
    public boolean isKnownAsNoPeer() {
        NodeOus units = rules.nodeOus();
        return units.enforced() && units.defines(NodeRole.PEER) && !units.hasRole(organizationalUnits(), NodeRole.PEER);
    }

    /** Whether two releases of Fabric may judge this identity differently. */
    public boolean dependsOnRelease() {
        return rules.dependsOnRelease(certificate);
    }

    boolean isExplicitAdmin() {
        return rules.isExplicitAdmin(certificate);
    }

    boolean hasSameCertificate(ByteString otherSerialized) {
        return msp.deserialize(otherSerialized)
                .accepted()
                .filter(other -> other.certificate.equals(certificate))
                .isPresent();
    }

    @Override
    public String toString() {
        return msp.id() + " " + certificate + " (" + pkiId + ")";
    }
}
