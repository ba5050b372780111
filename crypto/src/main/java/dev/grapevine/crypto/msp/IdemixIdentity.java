package dev.grapevine.crypto.msp;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.idemix.CredentialProof;
import dev.grapevine.crypto.idemix.Pseudonym;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.CombinedPrincipal;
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
    private static final DigestCache<Verdict<Boolean>> PROOFS = new DigestCache<>();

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
            ByteString statement = statement();
            Verdict<Boolean> known = PROOFS.get(statement);
            validity = known == null ? checkProof() : known;
            if (known == null) {
                PROOFS.put(statement, validity, RESULT_BYTES);
            }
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

    private Verdict<Boolean> checkProof() {
        try {
            require(
                    new CredentialProof(proof).proves(msp.issuer(), unit(), roleAttribute()),
                    "invalid-proof",
                    "the proof shows no credential of this MSP for the claimed OU and role");
            return Verdict.accepted(true);
        } catch (RefusedException e) {
            return Verdict.rejected("invalid-proof", e.rejection().detail());
        }
    }

    /** Returns whether the proof is cached as valid, so that {@link #validate} costs little. */
    public boolean isKnownAsValid() {
        Verdict<Boolean> known = PROOFS.get(statement());
        return known != null && known.isAccepted();
    }

    /** Returns whether the proof was made for this identity's pseudonym. Released Go peers do not ask that, so validation must not either. */
    public boolean ownsProof() {
        return Verdict.of(() -> new CredentialProof(proof))
                .accepted()
                .filter(read -> read.isFor(pseudonym))
                .isPresent();
    }

    @Override
    public boolean verify(ByteString signature, ByteString message) {
        return msp.knownSignatures().contains(signerDigest(), signature, message)
                || pseudonym.hasSigned(msp.issuer(), signature, message);
    }

    @Override
    public boolean verifyAndRemember(ByteString signature, ByteString message) {
        boolean good = verify(signature, message);
        if (good) {
            msp.knownSignatures().add(signerDigest(), signature, message);
        }
        return good;
    }

    private ByteString signerDigest() {
        return Sha256.of(msp.issuer().hash(), pseudonym.coordinates());
    }

    /** Checks the proof last, so that an identity that no principal asks for costs no proof. */
    @Override
    public Optional<Rejection> satisfies(MSPPrincipal whole) {
        Deque<MSPPrincipal> open = new ArrayDeque<>(List.of(whole));
        try {
            while (!open.isEmpty()) {
                demand(open.poll(), open);
            }
        } catch (InvalidProtocolBufferException e) {
            return Optional.of(new Rejection("malformed-principal", "principal cannot be parsed: " + e.getMessage()));
        } catch (RefusedException e) {
            return Optional.of(e.rejection());
        }
        return validate();
    }

    private void demand(MSPPrincipal principal, Deque<MSPPrincipal> open)
            throws RefusedException, InvalidProtocolBufferException {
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
            case ANONYMITY -> {
                Principals.demandSince13("anonymity", msp.version());
                require(
                        GoProtobuf.parse(MSPIdentityAnonymity.getDefaultInstance(), bytes)
                                        .getAnonymityType()
                                == MSPIdentityAnonymityType.ANONYMOUS,
                        "not-nominal",
                        "Idemix identities are anonymous");
            }
            case COMBINED ->
                open.addAll(Principals.parts(
                        GoProtobuf.parse(CombinedPrincipal.getDefaultInstance(), bytes), msp.version()));
            case UNRECOGNIZED ->
                throw Principals.unknown("classification " + principal.getPrincipalClassificationValue());
        }
    }

    /** Every identity is a member and a client, and none is a peer, whatever role its credential has. */
    private void demandRole(MSPRole wanted) throws RefusedException {
        Principals.demandMsp(wanted.getMspIdentifier(), this);
        switch (wanted.getRole()) {
            case MEMBER -> {}
            case ADMIN ->
                require(
                        role.number(MSPRole.ROLE_FIELD_NUMBER) == MSPRoleType.ADMIN_VALUE,
                        "not-admin",
                        "user is not an admin");
            case CLIENT -> Principals.demandSince13("the role client", msp.version());
            case PEER -> throw new RefusedException("not-peer", "an Idemix identity cannot be a peer");
            case ORDERER, UNRECOGNIZED -> throw Principals.unknown("role " + wanted.getRoleValue());
        }
    }

    @Override
    public String toString() {
        return "an Idemix identity of " + msp.id();
    }
}
