package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.files.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Cryptogen's folder of one organisation. */
record OrganisationFolder(OrganisationMaterial organisation, Path folder) {
    /** Writes all files and syncs none of them, because many organisations are only temporary. */
    Path write() throws IOException {
        DurableDirectories.create(folder);
        OrganisationSpec spec = organisation.spec();
        writeAuthority(folder.resolve("ca"), spec.authorityName(), organisation.authority());
        writeAuthority(folder.resolve("tlsca"), "tls" + spec.authorityName(), organisation.tlsAuthority());
        writeMsp(folder.resolve("msp"));
        for (MemberMaterial member : members()) {
            writeAllButTlsKey(member);
            writeSecret(tlsFile(member, ".key"), member.tls().keyPem());
        }
        return folder;
    }

    List<MemberMaterial> members() {
        return Stream.concat(organisation.nodes().stream(), organisation.users().stream())
                .toList();
    }

    /** Adds or replaces a member durably. Its TLS key appears last, so a member that has one is complete. The organisation's {@code msp} must exist. */
    void add(MemberMaterial member) throws IOException {
        Path key = tlsFile(member, ".key");
        DurableDirectories.create(directoryOf(member));
        DurableDirectories.delete(key);
        writeAllButTlsKey(member);
        DurableDirectories.syncTree(directoryOf(member));
        new DurableFile(key).replace(member.tls().keyPem().toByteArray());
    }

    private static boolean isNode(MemberMaterial member) {
        return member.role() == NodeRole.PEER || member.role() == NodeRole.ORDERER;
    }

    private Path directoryOf(MemberMaterial member) {
        return folder.resolve(isNode(member) ? organisation.spec().kind().nodesFolder() : "users")
                .resolve(member.name());
    }

    private Path tlsFile(MemberMaterial member, String suffix) {
        return directoryOf(member).resolve("tls").resolve((isNode(member) ? "server" : "client") + suffix);
    }

    private static void writeAuthority(Path folder, String name, CertificateAuthority authority) throws IOException {
        write(folder.resolve(name + "-cert.pem"), authority.own().pem());
        writeSecret(folder.resolve("priv_sk"), authority.own().keyPem());
    }

    private void writeAllButTlsKey(MemberMaterial member) throws IOException {
        Path msp = directoryOf(member).resolve("msp");
        copy(folder.resolve("msp"), msp);
        write(
                msp.resolve("signcerts").resolve(member.name() + "-cert.pem"),
                member.identity().pem());
        writeSecret(
                msp.resolve("keystore").resolve("priv_sk"), member.identity().keyPem());
        write(
                directoryOf(member).resolve("tls/ca.crt"),
                organisation.tlsAuthority().own().pem());
        write(tlsFile(member, ".crt"), member.tls().pem());
    }

    /** The folder that tells members from others, without any private key. */
    private void writeMsp(Path folder) throws IOException {
        String ca = organisation.spec().authorityName() + "-cert.pem";
        write(
                folder.resolve("cacerts").resolve(ca),
                organisation.authority().own().pem());
        write(
                folder.resolve("tlscacerts").resolve("tls" + ca),
                organisation.tlsAuthority().own().pem());
        if (organisation.spec().nodeOus()) {
            write(folder.resolve("config.yaml"), ByteString.copyFromUtf8(configYaml("cacerts/" + ca)));
        } else {
            MemberMaterial admin = organisation.admin();
            write(
                    folder.resolve("admincerts").resolve(admin.name() + "-cert.pem"),
                    admin.identity().pem());
        }
    }

    private static String configYaml(String caFile) {
        StringBuilder yaml = new StringBuilder("NodeOUs:\n  Enable: true\n");
        for (NodeRole role : NodeRole.values()) {
            yaml.append("  ").append(role.yamlKey()).append(":\n");
            yaml.append("    Certificate: ").append(caFile).append('\n');
            yaml.append("    OrganizationalUnitIdentifier: ")
                    .append(role.unit())
                    .append('\n');
        }
        return yaml.toString();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                write(to.resolve(from.relativize(file)), ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
    }

    private static void write(Path file, ByteString content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, content.toByteArray());
    }

    /** The file is for its owner only, from its first byte on, where the file system knows owners. */
    private static void writeSecret(Path file, ByteString content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        Files.createFile(file, PrivateFiles.ofFile(file));
        Files.write(file, content.toByteArray());
    }
}
