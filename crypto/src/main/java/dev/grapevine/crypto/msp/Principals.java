package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPIdentityAnonymity;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.OrganizationUnit;

/** Decides whether an identity is what a principal of a policy asks for, under the rules of its own MSP. */
record Principals(Identity identity, Rules rules) {
    /** @throws RefusedException saying why it is not */
    void demand(MSPPrincipal whole) throws RefusedException {

        try {
            for (MSPPrincipal principal :
                    CombinedPrincipals.ofCertificates(rules.release()).parts(whole, rules.version())) {
                ByteString bytes = principal.getPrincipal();
                switch (principal.getPrincipalClassification()) {
                    case ROLE -> demandRole(GoProtobuf.parse(MSPRole.getDefaultInstance(), bytes));
                    case ORGANIZATION_UNIT ->
                        demandUnit(GoProtobuf.parse(OrganizationUnit.getDefaultInstance(), bytes));
                    case IDENTITY -> demandSame(principal);
                    case ANONYMITY ->
                        demandAnonymity(GoProtobuf.parse(MSPIdentityAnonymity.getDefaultInstance(), bytes));
                    case COMBINED, UNRECOGNIZED ->
                        throw unknown("classification " + principal.getPrincipalClassificationValue());
                }
            }
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    static RefusedException malformed(InvalidProtocolBufferException e) {
        return new RefusedException("malformed-principal", "principal cannot be parsed: " + e.getMessage());
    }

    static RefusedException unknown(String what) {
        return new RefusedException("unknown-principal", what + " does not exist under this version");
    }

    static void demandMsp(String mspId, MspIdentity identity) throws RefusedException {
        if (!mspId.equals(identity.mspId().name())) {
            throw new RefusedException(
                    "other-organisation",
                    "the identity is a member of a different MSP (expected " + mspId + ", got " + identity.mspId()
                            + ")");
        }
    }

    private void demandValid() throws RefusedException {
        Optional<Rejection> fault = identity.validate();
        if (fault.isPresent()) {
            throw new RefusedException(fault.get().reason(), fault.get().detail());
        }
    }

    private void demandRole(MSPRole role) throws RefusedException {
        demandMsp(role.getMspIdentifier(), identity);
        Optional<NodeRole> wanted = NodeRole.of(role.getRole());
        boolean byUnit =
                rules.version().includes(MspVersion.V1_4_3) && rules.nodeOus().enforced();
        boolean ordererUnknown = role.getRole() == MSPRole.MSPRoleType.ORDERER && !byUnit;
        if (role.getRole() == MSPRole.MSPRoleType.UNRECOGNIZED || ordererUnknown) {
            throw unknown("role " + role.getRoleValue());
        }
        if (wanted.isEmpty()) {
            demandValid();
        } else if (wanted.get() != NodeRole.ADMIN) {
            demandNodeRole(wanted.get());
        } else if (!identity.isExplicitAdmin()) {
            if (!byUnit) {
                throw new RefusedException("not-admin", "This identity is not an admin");
            }
            demandNodeRole(NodeRole.ADMIN);
        }
    }

    private void demandNodeRole(NodeRole role) throws RefusedException {
        demandValid();
        if (!rules.nodeOus().enforced() || !rules.nodeOus().hasRole(identity.organizationalUnits(), role)) {
            throw new RefusedException("not-" + role.unit(), lacks(role));
        }
    }

    /** Returns Fabric's text, which reaches clients in refusals of access. */
    private String lacks(NodeRole role) {
        String msp = "[" + identity.mspId() + "]";
        String unit = "[" + role.name() + "]";
        return "The identity is not " + (role == NodeRole.ADMIN ? "an admin" : "a " + unit) + " under this MSP " + msp
                + ": "
                + (rules.nodeOus().enforced()
                        ? "The identity does not contain OU " + unit + ", MSP: " + msp
                        : "NodeOUs not activated. Cannot tell apart identities.");
    }

    private void demandUnit(OrganizationUnit unit) throws RefusedException {
        demandMsp(unit.getMspIdentifier(), identity);
        demandValid();
        OrganizationalUnit wanted =
                new OrganizationalUnit(unit.getOrganizationalUnitIdentifier(), unit.getCertifiersIdentifier());
        if (!identity.organizationalUnits().contains(wanted)) {
            throw new RefusedException("not-in-unit", "not in the unit " + wanted.name() + ", or by other certifiers");
        }
    }

    private void demandSame(MSPPrincipal principal) throws RefusedException {
        if (!identity.hasSameCertificate(principal.getPrincipal())) {
            throw new RefusedException("other-identity", "not the identity that the principal names");
        }
        demandValid();
    }

    private void demandAnonymity(MSPIdentityAnonymity anonymity) throws RefusedException {
        demandSince13("anonymity", rules.version());
        if (anonymity.getAnonymityType() != MSPIdentityAnonymity.MSPIdentityAnonymityType.NOMINAL) {
            throw new RefusedException("not-anonymous", "X.509 identities are not anonymous");
        }
    }

    static void demandSince13(String what, MspVersion version) throws RefusedException {
        if (!version.includes(MspVersion.V1_3)) {
            throw unknown(what);
        }
    }
}
