package dev.grapevine.node.doctor;

import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A member with a {@code core.yaml}, whose settings a test spoils. */
final class Patient {
    private final Path folder;
    private final TestOrganisation organisation;
    private final MemberMaterial member;
    private final NodeResources resources;
    final String address = TestMembers.freeAddress();
    private final Map<String, String> spoilt = new HashMap<>();

    Patient(Path folder, TestOrganisation organisation, MemberMaterial member, NodeResources resources)
            throws IOException {
        this.folder = folder;
        this.organisation = organisation;
        this.member = member;
        this.resources = resources;
    }

    /** Sets a key otherwise than it should be. */
    Patient with(String key, Object value) {
        spoilt.put("CORE_" + key.toUpperCase(Locale.ROOT).replace('.', '_'), value.toString());
        return this;
    }

    Path files() {
        return organisation.folder(member);
    }

    /** Replaces its enrolment certificate. */
    void enrol(Validity validity) throws IOException {
        IssuedCertificate issued =
                organisation.material().authority().withValidity(validity).issueIdentity(member.name(), NodeRole.PEER);
        replace(files().resolve("msp/signcerts"), issued.pem().toByteArray());
        replace(files().resolve("msp/keystore"), issued.keyPem().toByteArray());
    }

    private static void replace(Path directory, byte[] content) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.toList();
        }
        Files.write(files.get(0), content);
    }

    NodeConfiguration configuration(String bootstrap) throws IOException, ConfigurationException {
        Path file = folder.resolve("core.yaml");
        Files.writeString(file, """
            peer:
              address: %1$s
              listenAddress: %1$s
              localMspId: %2$s
              mspConfigPath: %3$s/msp
              fileSystemPath: storage
              tls:
                enabled: true
                clientAuthRequired: true
                cert: {file: %3$s/tls/server.crt}
                key: {file: %3$s/tls/server.key}
                rootcert: {file: %3$s/tls/ca.crt}
                clientRootCAs: {files: [%3$s/tls/ca.crt]}
              gossip: {bootstrap: %4$s, externalEndpoint: %1$s}
            """.formatted(address, organisation.mspId(), files(), bootstrap));
        return NodeConfiguration.read(file, spoilt);
    }

    /** A running member with these settings. */
    GossipMember start(String bootstrap) throws IOException, ConfigurationException {
        NodeConfiguration settings = configuration(bootstrap);
        GossipMember running =
                GossipMember.create(NodeOptions.of(settings), settings.settings(), resources, Meters.NONE);
        running.start().join();
        return running;
    }

    List<Finding> examine(String bootstrap, Clock clock) throws IOException, ConfigurationException {
        return Doctor.examine(configuration(bootstrap), List::of, List::of, resources, clock)
                .findings();
    }
}
