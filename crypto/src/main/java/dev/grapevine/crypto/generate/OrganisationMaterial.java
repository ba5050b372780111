package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.MspDirectory;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;

/**
 * All keys and certificates of one organisation.
 *
 * @param authority its certificate authority
 * @param tlsAuthority the authority of its TLS certificates
 * @param nodes its peers or orderers
 * @param users its users, and its administrator as the last
 */
public record OrganisationMaterial(
        OrganisationSpec spec,
        CertificateAuthority authority,
        CertificateAuthority tlsAuthority,
        List<MemberMaterial> nodes,
        List<MemberMaterial> users) {
    private static final String ADMIN = "Admin@";

    public OrganisationMaterial {
        nodes = List.copyOf(nodes);
        users = List.copyOf(users);
    }

    public static OrganisationMaterial generate(OrganisationSpec spec, Validity validity, RandomGenerator random) {
        CertificateAuthority authority =
                CertificateAuthority.root(spec.domain(), spec.authorityName(), spec.subjects(), validity, random);
        CertificateAuthority tls = CertificateAuthority.root(
                spec.domain(), "tls" + spec.authorityName(), spec.subjects(), validity, random);
        return members(new OrganisationMaterial(spec, authority, tls, List.of(), List.of()), folder -> true);
    }

    /** Generates an organisation whose one CA issues both the identities and the TLS certificates. */
    public static OrganisationMaterial generateWithOneRoot(
            OrganisationSpec spec, Validity validity, RandomGenerator random) {
        CertificateAuthority root =
                CertificateAuthority.root(spec.domain(), spec.authorityName(), spec.subjects(), validity, random);
        return members(new OrganisationMaterial(spec, root, root, List.of(), List.of()), folder -> true);
    }

    /**
     * Generates the members that an organisation lacks, by its own authorities, and writes them.
     *
     * @param base has the organisation's folder, in cryptogen's layout
     * @return the new members; what else there is of the organisation is left alone
     * @throws IOException if a file cannot be read or written
     * @throws IllegalArgumentException if a file of its authorities holds something else
     */
    public static List<MemberMaterial> extend(
            OrganisationSpec spec, Path base, Validity validity, RandomGenerator random) throws IOException {
        Path folder = spec.folder(base);
        OrganisationMaterial added = members(
                readAuthorities(spec, folder, validity, random), member -> !Files.exists(folder.resolve(member)));
        OrganisationFolder files = new OrganisationFolder(added, folder);
        for (MemberMaterial member : files.members()) {
            files.add(member);
        }
        return files.members();
    }

    /** Reads the CAs in an organisation's directory. The result has no members. */
    public static OrganisationMaterial readAuthorities(
            OrganisationSpec spec, Path folder, Validity validity, RandomGenerator random) throws IOException {
        CertificateAuthority authority = CertificateAuthority.read(
                folder.resolve("ca"), spec.authorityName(), spec.subjects(), validity, random);
        CertificateAuthority tls = CertificateAuthority.read(
                folder.resolve("tlsca"), "tls" + spec.authorityName(), spec.subjects(), validity, random);
        return new OrganisationMaterial(spec, authority, tls, List.of(), List.of());
    }

    /**
     * Issues a client and writes it into the organisation's directory, in place of any client of that name.
     *
     * @param attributes the JSON of {@link CertificateAuthority#ATTRIBUTES}
     */
    public void writeClient(Path folder, String commonName, ByteString attributes) throws IOException {
        writeUser(folder, commonName, authority.issueClient(commonName, attributes));
    }

    /** Does the same as {@link #writeClient}, with a certificate in Fabric CA's form. */
    public void writeEnrolled(Path folder, String name, Enrollment enrollment) throws IOException {
        writeUser(folder, name, authority.issueEnrolled(enrollment));
    }

    /** Does the same as {@link #writeClient}, with the subject and the attributes of a certificate whose key is unknown. */
    public void writeLike(Path folder, String name, X509Certificate original) throws IOException {
        writeUser(folder, name, authority.issueLike(original));
    }

    private void writeUser(Path folder, String name, IssuedCertificate identity) throws IOException {
        MemberMaterial client =
                new MemberMaterial(name, NodeRole.CLIENT, identity, tlsAuthority.issueTls(name, List.of()));
        new OrganisationFolder(this, folder).add(client);
    }

    /** Issues a peer or an orderer and writes it into the organisation's directory, in place of any node of that name. */
    public void writeNode(Path folder, NodeSpec node) throws IOException {
        new OrganisationFolder(this, folder).add(issue(node));
    }

    private MemberMaterial issue(NodeSpec node) {
        NodeRole role = spec.kind() == OrganisationSpec.Kind.PEERS ? NodeRole.PEER : NodeRole.ORDERER;
        return issue(node.commonName(), role, node.alternativeNames());
    }

    /** @param wanted tells by its folder whether a member is to be generated */
    private static OrganisationMaterial members(OrganisationMaterial empty, Predicate<String> wanted) {
        OrganisationSpec spec = empty.spec();
        List<MemberMaterial> nodes = new ArrayList<>();
        for (NodeSpec node : spec.nodes()) {
            if (wanted.test(spec.kind().nodesFolder() + "/" + node.commonName())) {
                nodes.add(empty.issue(node));
            }
        }
        List<MemberMaterial> users = new ArrayList<>();
        for (int i = 1; i <= spec.users(); i++) {
            String user = "User" + i + "@" + spec.domain();
            if (wanted.test("users/" + user)) {
                users.add(empty.issue(user, NodeRole.CLIENT, List.of()));
            }
        }
        if (wanted.test("users/" + ADMIN + spec.domain())) {
            users.add(empty.issue(ADMIN + spec.domain(), NodeRole.ADMIN, List.of()));
        }
        return new OrganisationMaterial(spec, empty.authority(), empty.tlsAuthority(), nodes, users);
    }

    /** One more member, of the same authorities; it is not added to this record. */
    public MemberMaterial issue(String commonName, NodeRole role, List<String> alternativeNames) {
        List<String> units = spec.nodeOus() ? List.of(role.unit()) : List.of();
        return new MemberMaterial(
                commonName,
                role,
                authority.issueIdentity(commonName, units),
                tlsAuthority.issueTls(commonName, alternativeNames));
    }

    /** The organisation's administrator. */
    public MemberMaterial admin() {
        return users.get(users.size() - 1);
    }

    /** The MSP ID that custom gives it: its name and "MSP". */
    public MspId customaryMspId() {
        return new MspId(spec.name() + "MSP");
    }

    /** Its MSP as a channel's configuration has it. */
    public FabricMSPConfig mspConfig(MspId mspId) {
        FabricMSPConfig.Builder config = FabricMSPConfig.newBuilder()
                .setName(mspId.name())
                .addRootCerts(authority.own().pem())
                .addTlsRootCerts(tlsAuthority.own().pem())
                .setCryptoConfig(MspDirectory.CRYPTO);
        if (spec.nodeOus()) {
            FabricNodeOUs.Builder nodeOus = FabricNodeOUs.newBuilder().setEnable(true);
            for (NodeRole role : NodeRole.values()) {
                FabricOUIdentifier.Builder unit = FabricOUIdentifier.newBuilder()
                        .setCertificate(authority.own().pem())
                        .setOrganizationalUnitIdentifier(role.unit());
                nodeOus.setField(role.field(), unit.build());
            }
            config.setFabricNodeOus(nodeOus);
        } else {
            config.addAdmins(admin().identity().pem());
        }
        return config.build();
    }

    /**
     * Writes it in cryptogen's layout: below {@code base}, {@code peerOrganizations/DOMAIN} or
     * {@code ordererOrganizations/DOMAIN} with {@code ca}, {@code tlsca}, {@code msp}, the nodes and the users. What is there
     * under the same names is overwritten. A caller that keeps the files must sync them.
     *
     * @return the organisation's folder
     * @throws IOException if it cannot be written
     */
    public Path writeTo(Path base) throws IOException {
        return writeInto(spec.folder(base));
    }

    /** The same, into a folder of any name. */
    public Path writeInto(Path folder) throws IOException {
        return new OrganisationFolder(this, folder).write();
    }

    /** Does the same as {@link #writeInto}, and syncs the files. A new folder appears whole or not at all. */
    public Path publishAs(Path folder) throws IOException {
        return new OrganisationFolder(this, folder).publish();
    }
}
