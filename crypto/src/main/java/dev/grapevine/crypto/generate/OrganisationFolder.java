package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Cryptogen's folder of one organisation. */
record OrganisationFolder(OrganisationMaterial organisation, Path folder) {
    Path write() throws IOException {
        OrganisationSpec spec = organisation.spec();
        writeAuthority(folder.resolve("ca"), spec.authorityName(), organisation.authority());
        writeAuthority(folder.resolve("tlsca"), "tls" + spec.authorityName(), organisation.tlsAuthority());
        writeMsp(folder.resolve("msp"));
        writeMembers();
        return folder;
    }

    /** The organisation's own folder {@code msp} must be there. */
    void writeMembers() throws IOException {
        OrganisationSpec spec = organisation.spec();
        for (MemberMaterial node : organisation.nodes()) {
            writeMember(folder.resolve(spec.kind().nodesFolder()), node);
        }
        for (MemberMaterial user : organisation.users()) {
            writeMember(folder.resolve("users"), user);
        }
    }

    private static void writeAuthority(Path folder, String name, CertificateAuthority authority) throws IOException {
        write(folder.resolve(name + "-cert.pem"), authority.own().pem());
        writeSecret(folder.resolve("priv_sk"), authority.own().keyPem());
    }

    void writeMember(Path members, MemberMaterial member) throws IOException {
        Path msp = members.resolve(member.name()).resolve("msp");
        copy(folder.resolve("msp"), msp);
        write(
                msp.resolve("signcerts").resolve(member.name() + "-cert.pem"),
                member.identity().pem());
        writeSecret(
                msp.resolve("keystore").resolve("priv_sk"), member.identity().keyPem());
        boolean server = member.role() == NodeRole.PEER || member.role() == NodeRole.ORDERER;
        String name = server ? "server" : "client";
        Path tls = members.resolve(member.name()).resolve("tls");
        write(tls.resolve("ca.crt"), organisation.tlsAuthority().own().pem());
        write(tls.resolve(name + ".crt"), member.tls().pem());
        writeSecret(tls.resolve(name + ".key"), member.tls().keyPem());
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
