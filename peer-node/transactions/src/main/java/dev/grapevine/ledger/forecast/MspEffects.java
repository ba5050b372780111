package dev.grapevine.ledger.forecast;

import com.google.common.collect.Iterables;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspChange;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** Tells from two configurations of an MSP what becomes of its members, and whether the known ones suffice to vouch for that. */
record MspEffects(Roster roster, KnownChannel channel, Outlook outlook) {
    private static final String[] X509 = {
        "type",
        "x509.name",
        "x509.root_certs",
        "x509.intermediate_certs",
        "x509.admins",
        "x509.revocation_list",
        "x509.organizational_unit_identifiers",
        "x509.crypto_config",
        "x509.tls_root_certs",
        "x509.tls_intermediate_certs",
        "x509.fabric_node_ous"
    };

    static final List<String> FIELDS = Stream.of(
                    ValueFields.names("Application/ORG/MSP", X509),
                    ValueFields.names("Orderer/ORG/MSP", X509),
                    ValueFields.names("Application/ORG/MSP", "config"))
            .flatMap(List::stream)
            .toList();

    void check() {
        for (Msp msp : roster.after().msps().all()) {
            Optional<Msp> was = roster.before().msps().msp(msp.id());
            was.ifPresent(old -> checkChange(new MspChange(old, msp)));
            if (!msp.hashFamily().equals(was.map(Msp::hashFamily).orElse(Optional.of(HashFamily.SHA2)))) {
                outlook.doubt(
                        "the MSP " + msp.id(),
                        "its signature_hash_family changes or is not SHA2, and no signature with another hash is valid",
                        "leave crypto_config as configtxgen writes it");
            }
            if (was.isEmpty()) {
                msp.ignoredCrl().ifPresent(crl -> outlook.harm(msp.id() + " gets " + crl));
            }
        }
        checkIdemix();
    }

    /** The reader of configurations has checked a new issuer's key, but only a credential shows what a changed one accepts. */
    private void checkIdemix() {
        Map<String, ConfigValue> was = ConfigTree.of(roster.before()).values();
        Map<String, ConfigValue> now = ConfigTree.of(roster.after()).values();
        roster.before().application().mspIds().forEach((name, id) -> {
            String path = "/Channel/Application/" + name + "/MSP";
            ConfigValue old = was.get(path);
            ConfigValue value = now.get(path);
            boolean isX509 = roster.before().msps().msp(id).isPresent()
                    && roster.after().msps().msp(id).isPresent();
            if (!isX509 && old != null && value != null && !old.getValue().equals(value.getValue())) {
                outlook.doubt(path, "the check knows no Idemix credential to try", Coverage.REHEARSE);
            }
        });
    }

    private void checkChange(MspChange change) {
        MspId id = change.after().id();
        boolean losesIssuer = false;
        for (MspChange.Issuer issuer : change.issuers()) {
            losesIssuer |= issuer.refusal().isPresent();
            issuer.refusal().ifPresent(why -> {
                String identities =
                        "identities of " + id + " from the CA " + issuer.ca().subject();
                if (roster.losesEverybody(roster.after(), id)) {
                    outlook.harm("all " + identities + " become invalid, because " + why);
                } else {
                    outlook.unchecked(
                            "whether further " + identities + " are in use; they become invalid, because " + why);
                }
            });
        }
        change.ambiguousCas()
                .forEach(ca -> outlook.harm("certificates of " + id + " that begin at " + ca.notBefore()
                        + " or later are invalid while the CA " + ca.subject()
                        + " has two valid certificates, because Fabric refuses a member with two chains"));
        change.lostRoles()
                .forEach(role -> outlook.harm("the certificates of " + id + " with the role " + role.unit()
                        + " lose it, because the NodeOUs no longer name their OU and CA"));
        change.ignoredCrl().ifPresent(crl -> outlook.harm(id + " gets " + crl));
        if (change.endsRevocation()) {
            outlook.unchecked("whether the certificates that the CRLs of " + id
                    + " no longer list have expired; the others become valid again");
        }
        checkTls(change);
        boolean shutsOutKinds = losesIssuer || change.demandsFurtherUnits();
        if (shutsOutKinds || change.revokesMore()) {
            demandEvidence(id, shutsOutKinds);
        }
    }

    /** The configuration has the TLS certificates of the consenters, but of no peer. */
    private void checkTls(MspChange change) {
        MspId id = change.after().id();
        List<Lifetime> roots = change.removedTlsRoots(roster.now());
        if (!roots.isEmpty() && !change.keepsTlsRoot(roster.now())) {
            outlook.harm("no TLS certificate of " + id + " stays trusted, because the TLS root CA "
                    + roots.getFirst().subject()
                    + " is removed or is not valid now; add the new certificate beside the old one first");
            return;
        }
        for (Lifetime ca : Iterables.concat(roots, change.removedTlsIntermediates(roster.now()))) {
            if (roster.after().application().organisation(id).isPresent()) {
                outlook.doubt(
                        "the TLS CA " + ca.subject() + " of " + id,
                        "the check cannot see who still uses it",
                        "make sure that no peer or client has a TLS certificate from it");
            } else {
                outlook.unchecked("whether an orderer or a proxy of " + id
                        + " still serves clients with a certificate from the TLS CA " + ca.subject());
            }
        }
    }

    /** @param shutsOutKinds whether the update shuts out certificates that nobody has chosen one by one, as a CRL's author has */
    private void demandEvidence(MspId id, boolean shutsOutKinds) {
        String element = "the MSP " + id;
        List<KnownMember> known = roster.members().stream()
                .filter(member -> member.mspId().equals(id))
                .toList();
        if (known.stream().noneMatch(member -> member.hasRole(roster.after(), MSPRoleType.ADMIN))) {
            outlook.doubt(
                    element,
                    "no administrator is known who stays valid",
                    "check again once one has signed, or name one with --certificate");
        }
        if (roster.orderers(roster.after()).contains(new StandIn(id, NodeRole.ORDERER))) {
            outlook.doubt(element, "not all of its orderers are known", "name each with --certificate");
        }
        if (shutsOutKinds
                && channel.lacks(KnownChannel.Gap.PEERS)
                && roster.after().application().organisation(id).isPresent()
                && known.stream().noneMatch(roster::isPeer)) {
            outlook.doubt(
                    element,
                    "none of its peers is known",
                    "ask a peer instead of --config-block, or name them with --certificate");
        }
        outlook.unchecked("identities of " + id + " other than the " + known.size()
                + " known ones, such as clients and offline peers");
    }
}
