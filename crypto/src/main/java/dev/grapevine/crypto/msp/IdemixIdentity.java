package dev.grapevine.crypto.msp;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.idemix.CredentialProof;
import dev.grapevine.crypto.idemix.Outcome;
import dev.grapevine.crypto.idemix.Pseudonym;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPIdentityAnonymity;
import org.hyperledger.fabric.protos.common.MSPIdentityAnonymity.MSPIdentityAnonymityType;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.OrganizationUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pseudonym with an OU, a role and the proof of a credential for both. Many clients make a new identity for each transaction, so only the
 * result of its proof is cached.
 */
public final class IdemixIdentity implements MspIdentity {
    private static final int NYM_X = 1;
    private static final int NYM_Y = 2;
    private static final int OU = 3;
    private static final int ROLE = 4;
    private static final int PROOF = 5;
    private static final Shape SHAPE = Shape.message(Shape.BYTES, Shape.BYTES, Shape.BYTES, Shape.BYTES, Shape.BYTES);
    private static final Shape OU_SHAPE = Shape.message(Shape.TEXT, Shape.TEXT, Shape.BYTES);
    private static final Shape ROLE_SHAPE = Shape.message(Shape.TEXT, Shape.INT32);

    /** The results of proofs, by issuer key, attributes and proof. No other part of a configuration affects them, so all channels share them. */
    private static final DigestCache<Verdict<Outcome>> PROOFS = new DigestCache<>();

    /** The results of signatures that have been checked, so that {@link #dependsOnRelease} need not compute them again. */
    private static final DigestCache<Outcome> SIGNATURES = new DigestCache<>();

    /** An estimate of the memory of a cached result. */
    private static final int RESULT_BYTES = 64;

    private final IdemixMsp msp;
    private final Pseudonym pseudonym;
    private final Fields unit;
    private final Fields role;
    private final ByteString proof;

    /** The result of the proof, which outlasts its eviction from the cache. */
    private @Nullable Verdict<Boolean> validity;

    IdemixIdentity(IdemixMsp msp, ByteString idBytes) throws RefusedException {
        Fields fields = WireMessage.read(SHAPE, idBytes);
        this.msp = msp;
        this.pseudonym = Pseudonym.read(fields.bytes(NYM_X), fields.bytes(NYM_Y));
        this.unit = WireMessage.read(OU_SHAPE, fields.bytes(OU));
        this.role = WireMessage.read(ROLE_SHAPE, fields.bytes(ROLE));
        this.proof = fields.bytes(PROOF);
    }

    void demandReadableBy(FabricRules release) throws RefusedException {
        require(pseudonym.isReadableBy(release), "malformed-identity", "the pseudonym is malformed");
        long claimed = role.number(MSPRole.ROLE_FIELD_NUMBER);
        require(
                !release.has(Change.STRICT_IDEMIX) || (claimed >= 0 && claimed <= MSPRoleType.PEER_VALUE),
                "malformed-identity",
                "the role is not one of Idemix");
    }

    /** An identity whose signature is bad for every release counts for none, so it costs no proof. */
    boolean dependsOnRelease(ByteString signature, ByteString message) {
        Outcome signed = signature(signature, message);
        if (!signed.equals(Outcome.SUCCESS)) {
            return signed.dependsOnRelease();
        }
        try {
            for (FabricRules release : FabricRules.values()) {
                demandReadableBy(release);
            }
            demandStrictProof();
        } catch (RefusedException bySomeRelease) {
            return true;
        }
        return proofOutcome().accepted().filter(Outcome::dependsOnRelease).isPresent();
    }

    @Override
    public MspId mspId() {
        return msp.id();
    }

    @Override
    public ByteString identifier() {
        return pseudonym.coordinates();
    }

    /** Returns the end of time, because a credential does not expire. */
    @Override
    public Instant notAfter() {
        return Instant.MAX;
    }

    /** Returns the name of the organizational unit that the identity claims. */
    public ByteString unit() {
        return unit.bytes(OrganizationUnit.ORGANIZATIONAL_UNIT_IDENTIFIER_FIELD_NUMBER);
    }

    /** A credential has one bit for each role. Any unknown role stands for a member. */
    private int roleAttribute() {
        return switch ((int) role.number(MSPRole.ROLE_FIELD_NUMBER)) {
            case MSPRoleType.ADMIN_VALUE -> 2;
            case MSPRoleType.CLIENT_VALUE -> 4;
            case MSPRoleType.PEER_VALUE -> 8;
            default -> 1;
        };
    }

    /** Returns the serialised identity as Go writes it, which is what a principal must name. */
    @Override
    public ByteString canonical() {
        ByteString both = pseudonym.coordinates();
        int half = both.size() / 2;
        return WireMessage.of(
                ByteString.copyFromUtf8(msp.id().name()),
                WireMessage.of(
                        both.substring(0, half),
                        both.substring(half),
                        unit.toByteString(),
                        role.toByteString(),
                        proof));
    }

    @Override
    public synchronized Optional<Rejection> validate() {
        if (validity == null) {
            validity = Verdict.of(() -> {
                if (msp.release().has(Change.STRICT_IDEMIX)) {
                    demandStrictProof();
                }
                require(
                        proofOutcome().demand().under(msp.release()),
                        "invalid-proof",
                        "the proof shows no credential of this MSP for the claimed OU and role");
                return true;
            });
        }
        return validity.isAccepted() ? Optional.empty() : Optional.of(validity.rejection());
    }

    /** All parts but the last have a fixed length. */
    private ByteString statement() {
        return msp.issuer()
                .hash()
                .concat(Sha256.of(unit()))
                .concat(ByteString.copyFrom(new byte[] {(byte) roleAttribute()}))
                .concat(proof);
    }

    private CredentialProof readProof() throws RefusedException {
        try {
            return new CredentialProof(proof);
        } catch (RefusedException e) {
            throw new RefusedException("invalid-proof", e.rejection().detail());
        }
    }

    /** These checks concern the pseudonym and the revocation key, which are not in the key of the cache. */
    private void demandStrictProof() throws RefusedException {
        CredentialProof read = readProof();
        require(read.isFor(pseudonym), "invalid-proof", "the proof was made for another pseudonym");
        require(read.isCanonical(), "invalid-proof", "a number or a point of the proof is not in canonical form");
        msp.revocation().demandEpoch(read);
    }

    private Verdict<Outcome> proofOutcome() {
        ByteString statement = statement();
        Verdict<Outcome> outcome = PROOFS.get(statement);
        if (outcome == null) {
            outcome = Verdict.of(() -> readProof().proves(msp.issuer(), unit(), roleAttribute()));
            PROOFS.put(statement, outcome, RESULT_BYTES);
        }
        return outcome;
    }

    /** Returns whether the proof is cached as valid, so that {@link #validate} costs little. */
    public boolean isKnownAsValid() {
        Verdict<Outcome> known = PROOFS.get(statement());
        return known != null && known.isAccepted() && known.value().under(msp.release());
    }

    /** Returns whether the proof was made for this identity's pseudonym. Validation asks that only under the rules of strict releases. */
    public boolean ownsProof() {
        return Verdict.of(() -> new CredentialProof(proof))
                .accepted()
                .filter(read -> read.isFor(pseudonym))
                .isPresent();
    }

    @Override
    public boolean verify(ByteString signature, ByteString message) {
        return signature(signature, message).under(msp.release());
    }

    /** The known signatures serve channels of any release, so they take only those that every release accepts. */
    @Override
    public boolean verifyAndRemember(ByteString signature, ByteString message) {
        Outcome outcome = signature(signature, message);
        if (outcome.equals(Outcome.SUCCESS)) {
            msp.knownSignatures().add(signerDigest(), signature, message);
        }
        return outcome.under(msp.release());
    }

    private Outcome signature(ByteString signature, ByteString message) {
        if (msp.knownSignatures().contains(signerDigest(), signature, message)) {
            return Outcome.SUCCESS;
        }
        ByteString question = Sha256.of(signerDigest(), Sha256.of(signature), message);
        Outcome outcome = SIGNATURES.get(question);
        if (outcome == null) {
            outcome = pseudonym.hasSigned(msp.issuer(), signature, message);
            SIGNATURES.put(question, outcome, RESULT_BYTES);
        }
        return outcome;
    }

    private ByteString signerDigest() {
        return Sha256.of(msp.issuer().hash(), pseudonym.coordinates());
    }

    /** Checks the proof last, so that an identity that no principal asks for costs no proof. */
    @Override
    public Optional<Rejection> satisfies(MSPPrincipal whole) {

        try {
            for (MSPPrincipal part : CombinedPrincipals.ofIdemix(msp.release()).parts(whole, msp.version())) {
                demand(part);
            }
        } catch (InvalidProtocolBufferException e) {
            return Optional.of(Principals.malformed(e).rejection());
        } catch (RefusedException e) {
            return Optional.of(e.rejection());
        }
        return validate();
    }

    private void demand(MSPPrincipal principal) throws RefusedException, InvalidProtocolBufferException {
        ByteString bytes = principal.getPrincipal();
        switch (principal.getPrincipalClassification()) {
            case ROLE -> demandRole(GoProtobuf.parse(MSPRole.getDefaultInstance(), bytes));
            case ORGANIZATION_UNIT -> {
                OrganizationUnit wanted = GoProtobuf.parse(OrganizationUnit.getDefaultInstance(), bytes);
                Principals.demandMsp(wanted.getMspIdentifier(), this);
                require(
                        wanted.getOrganizationalUnitIdentifierBytes().equals(unit()),
                        "not-in-unit",
                        "not in the unit " + wanted.getOrganizationalUnitIdentifier());
            }
            case IDENTITY ->
                require(bytes.equals(canonical()), "other-identity", "not the identity that the principal names");
            case ANONYMITY -> demandAnonymous(bytes, msp.version());
            case COMBINED, UNRECOGNIZED ->
                throw Principals.unknown("classification " + principal.getPrincipalClassificationValue());
        }
    }

    static void demandAnonymous(ByteString principal, MspVersion version)
            throws RefusedException, InvalidProtocolBufferException {
        Principals.demandSince13("anonymity", version);
        require(
                GoProtobuf.parse(MSPIdentityAnonymity.getDefaultInstance(), principal)
                                .getAnonymityType()
                        == MSPIdentityAnonymityType.ANONYMOUS,
                "not-nominal",
                "Idemix identities are anonymous");
    }

    private void demandRole(MSPRole wanted) throws RefusedException {
        Principals.demandMsp(wanted.getMspIdentifier(), this);
        demandPossibleRole(wanted, msp.version());
        require(
                wanted.getRole() != MSPRoleType.ADMIN
                        || role.number(MSPRole.ROLE_FIELD_NUMBER) == MSPRoleType.ADMIN_VALUE,
                "not-admin",
                "user is not an admin");
    }

    /** Every identity is a member and a client, and none is a peer, whatever role its credential has. */
    static void demandPossibleRole(MSPRole wanted, MspVersion version) throws RefusedException {
        switch (wanted.getRole()) {
            case MEMBER, ADMIN -> {}
            case CLIENT -> Principals.demandSince13("the role client", version);
            case PEER -> throw new RefusedException("not-peer", "an Idemix identity cannot be a peer");
            case ORDERER, UNRECOGNIZED -> throw Principals.unknown("role " + wanted.getRoleValue());
        }
    }

    @Override
    public String toString() {
        return "an Idemix identity of " + msp.id();
    }
}
