package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.OrganizationUnit;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * Claims to be of an Idemix MSP with a {@linkplain IdemixMsp#FOREIGN_ISSUER foreign issuer}. Nothing about it can be verified, so it is never
 * valid. Whether that is also the verdict of a Go peer is known only for principals that no member of the MSP satisfies.
 *
 * @param identifier the {@code id_bytes} of the serialised identity
 * @param why names the MSP and its issuer
 */
public record ForeignIdentity(MspId mspId, ByteString identifier, MspVersion version, Rejection why)
        implements MspIdentity {
    @Override
    public ByteString canonical() {
        return WireMessage.of(ByteString.copyFromUtf8(mspId.name()), identifier);
    }

    @Override
    public Instant notAfter() {
        return Instant.MAX;
    }

    @Override
    public Optional<Rejection> validate() {
        return Optional.of(why);
    }

    @Override
    public boolean verify(ByteString signature, ByteString message) {
        return false;
    }

    @Override
    public boolean verifyAndRemember(ByteString signature, ByteString message) {
        return false;
    }

    /** Returns {@link #why} if a member of the MSP could satisfy the principal, and another rejection if none could. */
    @Override
    public Optional<Rejection> satisfies(MSPPrincipal principal) {
        try {
            for (MSPPrincipal part :
                    CombinedPrincipals.ofIdemix(FabricRules.NEWEST).parts(principal, version)) {
                demandPossible(part);
            }
            return Optional.of(why);
        } catch (InvalidProtocolBufferException e) {
            return Optional.of(Principals.malformed(e).rejection());
        } catch (RefusedException e) {
            return Optional.of(e.rejection());
        }
    }

    private void demandPossible(MSPPrincipal principal) throws RefusedException, InvalidProtocolBufferException {
        ByteString bytes = principal.getPrincipal();
        switch (principal.getPrincipalClassification()) {
            case ROLE -> {
                MSPRole role = GoProtobuf.parse(MSPRole.getDefaultInstance(), bytes);
                Principals.demandMsp(role.getMspIdentifier(), this);
                IdemixIdentity.demandPossibleRole(role, version);
            }
            case ORGANIZATION_UNIT ->
                Principals.demandMsp(
                        GoProtobuf.parse(OrganizationUnit.getDefaultInstance(), bytes)
                                .getMspIdentifier(),
                        this);
            case IDENTITY ->
                Principals.demandMsp(
                        GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), bytes)
                                .getMspid(),
                        this);
            case ANONYMITY -> IdemixIdentity.demandAnonymous(bytes, version);
            case COMBINED, UNRECOGNIZED ->
                throw Principals.unknown("classification " + principal.getPrincipalClassificationValue());
        }
    }

    @Override
    public String toString() {
        return "an Idemix identity of " + mspId;
    }
}
