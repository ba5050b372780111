package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;

/** The demands of one configuration on members and administrators, under one version of the rules. */
final class Rules {
    private final MspVersion version;
    private final Authorities authorities;
    private final Map<String, Set<ByteString>> requiredUnits;
    private final NodeOus nodeOus;
    private final Set<Certificate> admins = new HashSet<>();

    /**
     * The findings about a certificate.
     *
     * @param units its organizational units, as far as there is a chain that certifies them
     * @param fault why it is not a valid member; none if it is one
     */
    record Judged(List<OrganizationalUnit> units, Optional<Rejection> fault) {}

    private Rules(
            MspVersion version, Authorities authorities, Map<String, Set<ByteString>> requiredUnits, NodeOus nodeOus) {
        this.version = version;
        this.authorities = authorities;
        this.requiredUnits = requiredUnits;
        this.nodeOus = nodeOus;
    }

    static Rules of(FabricMSPConfig config, MspVersion version, Authorities authorities) throws RefusedException {
        Map<String, Set<ByteString>> required = new TreeMap<>();
        for (FabricOUIdentifier unit : config.getOrganizationalUnitIdentifiersList()) {
            required.computeIfAbsent(unit.getOrganizationalUnitIdentifier(), name -> new HashSet<>())
                    .add(authorities.certifiersNamedBy(unit.getCertificate()));
        }
        Rules rules = new Rules(version, authorities, required, NodeOus.of(config, version, authorities));
        rules.setUpAdmins(config.getAdminsList());
        return rules;
    }

    private void setUpAdmins(List<ByteString> pems) throws RefusedException {
        boolean adminsByUnit = nodeOus.enforced() && nodeOus.defines(NodeRole.ADMIN);
        if (pems.isEmpty() && version.includes(MspVersion.V1_4_3) && !adminsByUnit) {
            throw new RefusedException(
                    "no-admins", "administrators must be declared when no admin OU classification is set");
        }
        for (ByteString pem : pems) {
            Certificate admin = authorities.sanitise(Certificate.ofPem(pem));
            demandReadable(admin);
            demandFitForAdmin(admin);
            admins.add(admin);
        }
    }

    /** @throws RefusedException if the MSP makes no identity of this certificate */
    void demandReadable(Certificate certificate) throws RefusedException {
        certificate.under(release()).demandKnownKey();
        if (certificate.key() instanceof CertifiedKey.MlDsa && !release().has(Change.ML_DSA_IDENTITIES)) {
            throw unsupportedKey("ML-DSA");
        }
    }

    /** As {@link #demandReadable}, for a signer. Fabric v2.5 knows neither Ed25519 nor the version that allows it. */
    void demandReadableSigner(Certificate certificate) throws RefusedException {
        demandReadable(certificate);
        if (hasEarlyEd25519(certificate) && !release().has(Change.V3_LIBRARIES)) {
            throw unsupportedKey("Ed25519");
        }
    }

    /** Whether two releases may judge an identity with this certificate differently. */
    boolean dependsOnRelease(Certificate certificate) {
        return certificate.dependsOnRelease()
                || certificate.key() instanceof CertifiedKey.MlDsa
                || hasEarlyEd25519(certificate);
    }

    boolean adminsDependOnRelease() {
        return admins.stream().anyMatch(this::dependsOnRelease);
    }

    private boolean hasEarlyEd25519(Certificate certificate) {
        return certificate.key() instanceof CertifiedKey.Ed25519 && !version.includes(MspVersion.V3_0);
    }

    private RefusedException unsupportedKey(String type) {
        return new RefusedException(
                "unsupported-key", "members cannot have keys of type " + type + " under " + version);
    }

    private void demandFitForAdmin(Certificate admin) throws RefusedException {
        Judged validity = judge(admin);
        boolean client = nodeOus.hasRole(validity.units(), NodeRole.CLIENT);
        if (!nodeOus.enforced()) {
            demandSound(admin, validity);
        } else if (version.includes(MspVersion.V1_4_3)) {
            if (!client && !nodeOus.hasRole(validity.units(), NodeRole.ADMIN)) {
                throw new RefusedException(
                        "unfit-admin", "admin " + admin + " has neither the client nor the admin OU");
            }
        } else {
            demandSound(admin, validity);
            if (!client) {
                throw new RefusedException("unfit-admin", "admin " + admin + " has not the client OU");
            }
        }
    }

    private static void demandSound(Certificate admin, Judged validity) throws RefusedException {
        Optional<Rejection> fault = validity.fault();
        if (fault.isPresent()) {
            throw new RefusedException("unfit-admin", "admin " + admin + " is not a valid member: " + fault.get());
        }
    }

    MspVersion version() {
        return version;
    }

    FabricRules release() {
        return authorities.release();
    }

    NodeOus nodeOus() {
        return nodeOus;
    }

    /** Whether the required OUs and the NodeOUs let a CA have members. */
    boolean admits(ByteString certifiers) {
        return nodeOus.admits(certifiers)
                && (requiredUnits.isEmpty()
                        || requiredUnits.values().stream().anyMatch(cas -> cas.contains(certifiers)));
    }

    boolean isExplicitAdmin(Certificate certificate) {
        return admins.contains(certificate);
    }

    /** Whether a certificate makes a valid member; costs a signature check for each link of its chain. */
    Judged judge(Certificate certificate) {
        List<OrganizationalUnit> units = List.of();
        try {
            List<Certificate> chain = authorities.memberChain(certificate);
            units = units(certificate, authorities.certifiers(chain.subList(1, chain.size())));
            demandMemberKey(certificate);
            authorities.demandNotRevoked(chain);
            demandRequiredUnit(units);
            nodeOus.demandOneRole(units, version);
            return new Judged(units, Optional.empty());
        } catch (RefusedException e) {
            return new Judged(units, Optional.of(e.rejection()));
        }
    }

    /**
     * Ed25519 needs version 3.0. Below it, Fabric v2.5 accepts a member with an RSA key and v3.1 does not. Such a member cannot sign, so
     * accepting it changes no validation code, and keeps a configuration readable that names it as an administrator.
     */
    private void demandMemberKey(Certificate certificate) throws RefusedException {
        if (certificate.key() instanceof CertifiedKey.MlDsa) {
            throw unsupportedKey("ML-DSA");
        }
        if (version.includes(MspVersion.V3_0)) {
            RefusedException.require(
                    !(certificate.key() instanceof CertifiedKey.Rsa),
                    "unsupported-key",
                    "members cannot have keys of type RSA");
        } else if (certificate.key() instanceof CertifiedKey.Ed25519) {
            throw unsupportedKey("Ed25519");
        }
    }

    private static List<OrganizationalUnit> units(Certificate certificate, ByteString certifiers) {
        return certificate.subjectName().organizationalUnits().stream()
                .map(name -> new OrganizationalUnit(name, certifiers))
                .toList();
    }

    private void demandRequiredUnit(List<OrganizationalUnit> units) throws RefusedException {
        boolean member = requiredUnits.isEmpty()
                || units.stream()
                        .anyMatch(unit -> requiredUnits
                                .getOrDefault(unit.name(), Set.of())
                                .contains(unit.certifiers()));
        if (!member) {
            throw new RefusedException(
                    "wrong-units",
                    "none of the units " + NodeOus.names(units) + " is one of " + requiredUnits.keySet()
                            + " with the right certifiers");
        }
    }
}
