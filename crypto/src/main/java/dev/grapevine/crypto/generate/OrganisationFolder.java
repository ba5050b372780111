package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.msp.NodeRole;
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
            writeMember(member, directoryOf(member));
        }
        return folder;
    }

    /** Writes all files durably. A new organisation appears whole or not at all. */
    Path publish() throws IOException {
        if (FileLookup.exists(folder)) {
            DurableDirectories.syncTree(write());
        } else {
            DurableDirectories.move(new OrganisationFolder(organisation, emptyDraftOf(folder)).write(), folder);
        }
        return folder;
    }

    List<MemberMaterial> members() {
        return Stream.concat(organisation.nodes().stream(), organisation.users().stream())
                .toList();
    }

    /**
     * Adds or replaces a member durably. A new member appears whole or not at all. A replaced member gets its TLS key last, so a member that has
     * one is complete. The organisation's {@code msp} must exist.
     */
    void add(MemberMaterial member) throws IOException {
        Path directory = directoryOf(member);
        if (FileLookup.exists(directory)) {
            Path key = tlsFile(member, directory, ".key");
            DurableDirectories.delete(key);
            writeAllButTlsKey(member, directory);
            DurableDirectories.syncTree(directory);
            new DurableFile(key).replace(member.tls().keyPem().toByteArray());
        } else {
            Path draft = emptyDraftOf(directory);
            writeMember(member, draft);
            DurableDirectories.move(draft, directory);
        }
    }

    /** Replaces the draft that an interrupted attempt has left. No host or domain begins with a dot, so the name is nobody else's. */
    private static Path emptyDraftOf(Path directory) throws IOException {
        Path draft = directory.resolveSibling("." + directory.getFileName() + ".new");
        PrivateFiles.deleteTree(draft);
        DurableDirectories.create(draft);
        return draft;
    }

    private static boolean isNode(MemberMaterial member) {
        return member.role() == NodeRole.PEER || member.role() == NodeRole.ORDERER;
    }

    private Path directoryOf(MemberMaterial member) {
        return folder.resolve(isNode(member) ? organisation.spec().kind().nodesFolder() : "users")
                .resolve(member.name());
    }

    private static Path tlsFile(MemberMaterial member, Path directory, String suffix) {
        return directory.resolve("tls").resolve((isNode(member) ? "server" : "client") + suffix);
    }

    private static void writeAuthority(Path folder, String name, CertificateAuthority authority) throws IOException {
        write(folder.resolve(name + "-cert.pem"), authority.own().pem());
        writeSecret(folder.resolve("priv_sk"), authority.own().keyPem());
    }

    private void writeMember(MemberMaterial member, Path directory) throws IOException {
        writeAllButTlsKey(member, directory);
        writeSecret(tlsFile(member, directory, ".key"), member.tls().keyPem());
    }

    private void writeAllButTlsKey(MemberMaterial member, Path directory) throws IOException {
        Path msp = directory.resolve("msp");
        copy(folder.resolve("msp"), msp);
        write(
                msp.resolve("signcerts").resolve(member.name() + "-cert.pem"),
                member.identity().pem());
        writeSecret(
                msp.resolve("keystore").resolve("priv_sk"), member.identity().keyPem());
        write(directory.resolve("tls/ca.crt"), organisation.tlsAuthority().own().pem());
        write(tlsFile(member, directory, ".crt"), member.tls().pem());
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
