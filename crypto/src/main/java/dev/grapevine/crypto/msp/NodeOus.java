package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.RefusedException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;

/**
 * The classification of members by organizational unit. A unit may be bound to certifiers; empty certifiers mean any.
 *
 * @param enforced whether every member must have exactly one role
 */
record NodeOus(boolean enforced, Map<NodeRole, OrganizationalUnit> units) {
    private static final NodeOus OFF = new NodeOus(false, Map.of());

    static NodeOus of(FabricMSPConfig config, MspVersion version, Authorities authorities) throws RefusedException {
        if (version == MspVersion.V1_0 || !config.hasFabricNodeOus()) {
            return OFF;
        }
        FabricNodeOUs configured = config.getFabricNodeOus();
        Map<NodeRole, OrganizationalUnit> units = new EnumMap<>(NodeRole.class);
        boolean allRoles = version.includes(MspVersion.V1_4_3);
        for (NodeRole role : allRoles ? List.of(NodeRole.values()) : List.of(NodeRole.CLIENT, NodeRole.PEER)) {
            if (configured.hasField(role.field())) {
                units.put(role, unit((FabricOUIdentifier) configured.getField(role.field()), authorities));
            }
        }
        if (!allRoles) {
            demandNamed(units, NodeRole.CLIENT);
            demandNamed(units, NodeRole.PEER);
        }
        return new NodeOus(configured.getEnable() && !units.isEmpty(), units);
    }

    private static OrganizationalUnit unit(FabricOUIdentifier identifier, Authorities authorities)
            throws RefusedException {
        ByteString certifiers = identifier.getCertificate().isEmpty()
                ? ByteString.EMPTY
                : authorities.certifiersNamedBy(identifier.getCertificate());
        return new OrganizationalUnit(identifier.getOrganizationalUnitIdentifier(), certifiers);
    }

    private static void demandNamed(Map<NodeRole, OrganizationalUnit> units, NodeRole role) throws RefusedException {
        if (!units.containsKey(role) || units.get(role).name().isEmpty()) {
            throw new RefusedException("incomplete-node-ous", "NodeOUs need a unit for the role " + role.unit());
        }
    }

    boolean defines(NodeRole role) {
        return units.containsKey(role);
    }

    /** Whether one of the member's units has the name that stands for this role; its certifiers are not looked at. */
    boolean hasRole(List<OrganizationalUnit> memberUnits, NodeRole role) {
        OrganizationalUnit unit = units.get(role);
        return unit != null && memberUnits.stream().anyMatch(own -> own.name().equals(unit.name()));
    }

    /** @throws RefusedException unless the member's units give it exactly one role, by the right certifiers */
    void demandOneRole(List<OrganizationalUnit> memberUnits, MspVersion version) throws RefusedException {
        if (!enforced) {
            return;
        }
        int roles = 0;
        for (OrganizationalUnit own : memberUnits) {
            Optional<OrganizationalUnit> unit = named(own.name(), version);
            if (unit.isEmpty() || roles > 1) {
                continue;
            }
            ByteString certifiers = unit.get().certifiers();
            if (!certifiers.isEmpty() && !certifiers.equals(own.certifiers())) {
                throw new RefusedException(
                        "wrong-certifiers",
                        "the MSP assigns the OU " + own.name() + " to a CA other than the certificate's issuer");
            }
            roles++;
        }
        if (roles != 1) {
            throw new RefusedException(
                    roles == 0 ? "no-role" : "several-roles",
                    "the units " + names(memberUnits) + " must name exactly one role of "
                            + names(List.copyOf(units.values())));
        }
    }

    /** Whether the members of a CA can have a role. */
    boolean admits(ByteString certifiers) {
        return !enforced || units.keySet().stream().anyMatch(role -> admits(certifiers, role));
    }

    /** Whether the members of a CA can have this role. */
    boolean admits(ByteString certifiers, NodeRole role) {
        OrganizationalUnit unit = units.get(role);
        return unit != null && (unit.certifiers().isEmpty() || unit.certifiers().equals(certifiers));
    }

    /** Whether a role has another OU than it had earlier. */
    boolean renames(NodeOus earlier, NodeRole role) {
        OrganizationalUnit was = earlier.units.get(role);
        return enforced && earlier.enforced && was != null && !hasRole(List.of(was), role);
    }

    /** If several roles share a name, the last of client, peer, admin, orderer counts. Before version 1.4.3, the first does. */
    private Optional<OrganizationalUnit> named(String name, MspVersion version) {
        return units.values().stream()
                .filter(unit -> unit.name().equals(name))
                .reduce((first, last) -> version.includes(MspVersion.V1_4_3) ? last : first);
    }

    static List<String> names(List<OrganizationalUnit> units) {
        return units.stream().map(OrganizationalUnit::name).toList();
    }
}
