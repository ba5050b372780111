package dev.grapevine.interop.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.capability;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static dev.grapevine.crypto.generate.ConfigEdits.msp;
import static dev.grapevine.crypto.generate.ConfigEdits.policy;
import static dev.grapevine.crypto.generate.ConfigEdits.raft;
import static dev.grapevine.crypto.generate.ConfigEdits.withoutPolicy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.interop.lab.CertificateIssuer;
import dev.grapevine.interop.lab.Organisation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy.Rule;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** The changes from which the seeded updates are drawn. */
final class SeededEdits {
    private final List<Edit> edits = new ArrayList<>();

    /** Edits are applied in this order, so that none looks for an organisation that another has removed. */
    enum Kind {
        /** It must raise no alarm. */
        ROUTINE,
        RISKY,
        /** A peer may get no further block, so the channel must have none. */
        ORDERING,
        REMOVAL
    }

    /** @param organisation the organisation that must be in the channel, or an empty text */
    record Edit(Kind kind, String organisation, String name, UnaryOperator<ConfigGroup> change) {
        @Override
        public String toString() {
            return (organisation + " " + name).strip();
        }
    }

    SeededEdits(Cast cast) throws IOException {
        addOfChannel(cast);
        addOfOrderers(cast);
        for (ChangingOrganisation each : List.of(cast.seller, cast.carrier)) {
            addOfCas(each);
            addOfMembers(each);
        }
    }

    private void addOfChannel(Cast cast) {
        add(Kind.ROUTINE, "batch count", ConfigEdits.batchCount(77));
        add(Kind.ROUTINE, "anchor peer", ConfigEdits.anchors("Org1", List.of(17161)));
        add(Kind.ROUTINE, "admission", cast.newcomer.joins());
        add(Kind.ROUTINE, "any endorsement", ConfigEdits.endorsement(Rule.ANY));
        add(Kind.ROUTINE, "ACL", ConfigEdits.acl("event/Block", "/Channel/Application/Writers"));
        add(Kind.ROUTINE, "Raft option", raft(raft -> raft.getOptionsBuilder().setSnapshotIntervalSize(8 << 20)));
        add(Kind.RISKY, "all endorsements", ConfigEdits.endorsement(Rule.ALL));
        add(Kind.RISKY, "one administrator", in("Application", policy("Admins", "SellerMSP", MSPRoleType.ADMIN)));
        add(Kind.RISKY, "foreign administrator", in("Application", policy("Admins", "NobodyMSP", MSPRoleType.ADMIN)));
        add(Kind.RISKY, "no messages", ConfigEdits.batchCount(0));
        add(Kind.RISKY, "channel capability", capability("V9_0"));
        add(Kind.RISKY, "orderer capability", in("Orderer", capability("V9_0")));
        add(Kind.RISKY, "election tick", raft(raft -> raft.getOptionsBuilder().setElectionTick(1)));
        add(Kind.RISKY, "tick interval", raft(raft -> raft.getOptionsBuilder().setTickInterval("soon")));
        add(Kind.RISKY, "repeated consenter", raft(raft -> raft.addConsenters(raft.getConsenters(0))));
    }

    private void addOfOrderers(Cast cast) {
        Organisation orderers = cast.network.orderers();
        CertificateIssuer issuer = CertificateIssuer.of(orderers);
        ByteString ofNode = issuer.revoking(orderers.folder().resolve("orderers/orderer0.orderer.lab/msp"));
        ByteString ofAdmin = issuer.revoking(orderers.user("Admin").resolve("msp"));
        ByteString otherCa = cast.newcomer.nextCa().own().pem();
        ByteString otherTls = cast.newcomer
                .nextCa()
                .issueTls("localhost", List.of("localhost"))
                .pem();
        add(
                Kind.RISKY,
                "foreign consenter",
                raft(raft -> raft.addConsenters(raft.getConsenters(0).toBuilder()
                        .setPort(17060)
                        .setClientTlsCert(otherTls)
                        .setServerTlsCert(otherTls))));
        add(Kind.RISKY, "orderers' TLS CA", ofOrderers(msp(msp -> msp.setTlsRootCerts(0, otherCa))));
        add(Kind.RISKY, "revoked orderer administrator", ofOrderers(msp(msp -> msp.addRevocationList(ofAdmin))));
        add(Kind.ORDERING, "revoked orderer", ofOrderers(msp(msp -> msp.addRevocationList(ofNode))));
        add(Kind.ORDERING, "orderers are no writers", ofOrderers(policy("Writers", "OrdererMSP", MSPRoleType.ADMIN)));
        add(Kind.ORDERING, "small blocks", ConfigEdits.batchBytes(9_000));
        add(Kind.ORDERING, "maintenance", ConfigEdits.maintenance());
        add(Kind.ORDERING, "application capability", ConfigEdits.applicationCapability("V9_0"));
    }

    private static UnaryOperator<ConfigGroup> ofOrderers(UnaryOperator<ConfigGroup> edit) {
        return in("Orderer", in("OrdererOrg", edit));
    }

    private void addOfCas(ChangingOrganisation it) throws IOException {
        ByteString next = it.nextCa().own().pem();
        ByteString late = it.renewedRoot(Duration.ofDays(29));
        ByteString below =
                it.material().authority().intermediate(it.name(), "ica").own().pem();
        ByteString crl = Revocation.unattributed(it.material().authority());
        add(Kind.ROUTINE, it, "second root", it.trusts(it.root(), next));
        add(Kind.ROUTINE, it, "second TLS root", it.editsMsp(msp -> msp.addTlsRootCerts(next)));
        add(Kind.ROUTINE, it, "root renewed with its start", it.trusts(it.renewedRoot(Duration.ZERO)));
        add(Kind.RISKY, it, "root renewed", it.trusts(late));
        add(Kind.RISKY, it, "root and its renewal", it.trusts(it.root(), late));
        add(Kind.RISKY, it, "root replaced", it.trusts(next));
        add(Kind.RISKY, it, "root replaced without NodeOUs", it.editsMsp(msp -> msp.setRootCerts(0, next)));
        add(
                Kind.RISKY,
                it,
                "intermediate CA",
                all(List.of(it.trusts(it.root()), it.editsMsp(msp -> msp.addIntermediateCerts(below)))));
        add(Kind.RISKY, it, "unattributed CRL", ConfigEdits.revocations(it.name(), crl));
    }

    private void addOfMembers(ChangingOrganisation it) {
        add(Kind.RISKY, it, "revoked client", it.revokes(it.client()));
        add(Kind.RISKY, it, "revoked peer", it.revokes(it.peer()));
        add(Kind.RISKY, it, "revoked administrator", it.revokes(it.admin()));
        add(Kind.RISKY, it, "NodeOUs off", it.editsMsp(msp -> msp.clearFabricNodeOus()));
        add(
                Kind.RISKY,
                it,
                "listed administrator",
                it.editsMsp(msp -> msp.addAdmins(it.admin().pem())
                        .getFabricNodeOusBuilder()
                        .setEnable(false)));
        add(
                Kind.RISKY,
                it,
                "peer OU",
                it.editsMsp(msp -> msp.getFabricNodeOusBuilder()
                        .getPeerOuIdentifierBuilder()
                        .setOrganizationalUnitIdentifier("node")));
        add(Kind.RISKY, it, "MSP ID", it.editsMsp(msp -> msp.setName("OtherMSP")));
        add(Kind.RISKY, it, "no Endorsement", it.edits(withoutPolicy("Endorsement")));
        add(Kind.RISKY, it, "no Admins", it.edits(withoutPolicy("Admins")));
        add(Kind.RISKY, it, "no Readers", it.edits(withoutPolicy("Readers")));
        add(Kind.RISKY, it, "administrators endorse", it.edits(policy("Endorsement", it.mspId(), MSPRoleType.ADMIN)));
        add(Kind.RISKY, it, "administrators write", it.edits(policy("Writers", it.mspId(), MSPRoleType.ADMIN)));
        add(Kind.REMOVAL, it, "removed", ConfigEdits.without(it.name()));
    }

    private void add(Kind kind, String name, UnaryOperator<ConfigGroup> change) {
        edits.add(new Edit(kind, "", name, change));
    }

    private void add(Kind kind, ChangingOrganisation organisation, String name, UnaryOperator<ConfigGroup> change) {
        edits.add(new Edit(kind, organisation.name(), name, change));
    }

    Edit named(String name) {
        return edits.stream()
                .filter(edit -> edit.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Draws one or two edits. */
    List<Edit> draw(Random random, boolean hasCarrier) {
        List<Edit> possible = edits.stream()
                .filter(edit -> hasCarrier || !edit.organisation().equals("Carrier"))
                .toList();
        return random.ints(1 + random.nextInt(2), 0, possible.size())
                .distinct()
                .mapToObj(possible::get)
                .sorted(Comparator.comparing(Edit::kind))
                .toList();
    }
}
