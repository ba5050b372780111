package dev.grapevine.peer.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.node.Await;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.TestNetwork;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A renewal changes certificates and nothing else. */
@Tag("system")
@Tag("full")
class RenewedSetupTest {
    private static final ChannelId LEFT = new ChannelId("left");
    private static final ChannelId WAITING = new ChannelId("waiting");

    private final TestOrganisation organisation;
    private final TestOrganisation ordering;
    private final MemberMaterial member;
    private final Path files;

    RenewedSetupTest(@TempDir Path directory) throws IOException {
        organisation = TestOrganisation.peers("Org1", 1, directory);
        ordering = TestOrganisation.orderers(directory);
        member = organisation.material().nodes().get(0);
        files = organisation.folder(member);
        Files.createDirectory(files.resolve("setup"));
        Files.writeString(files.resolve("core.yaml"), """
            peer:
              address: %1$s
              listenAddress: %1$s
              localMspId: Org1MSP
              mspConfigPath: msp
              fileSystemPath: storage
              tls:
                enabled: true
                cert: {file: tls/server.crt}
                key: {file: tls/server.key}
                rootcert: {file: tls/ca.crt}
              gossip: {bootstrap: %1$s}
              setup: {channels: [setup], chaincodes: [setup]}
            """.formatted(TestNetwork.freeAddress()));
    }

    private void configure(ChannelId channel) throws IOException {
        ChannelProfile profile = ChannelProfile.of(
                channel,
                List.of(organisation.asPeers()),
                List.of(ordering.asOrderers(TestNetwork.freeAddress())),
                Instant.now());
        Files.write(
                files.resolve("setup/" + channel + ".block"),
                GenesisBlock.of(profile).toByteArray());
    }

    private static GossipPeer afterInstallations(StandalonePeer standalone) {
        GossipPeer peer = (GossipPeer) assertThat(standalone).extracting("peer").actual();
        Await.eventually(() -> assertThat(peer.findings().join().toString()).doesNotContain("is installing"));
        return peer;
    }

    private List<String> hostsInUse() throws CertificateParsingException {
        return member.tls().certificate().getSubjectAlternativeNames().stream()
                .map(name -> (String) name.get(1))
                .toList();
    }

    @Test
    void joinsAndInstallsNothingAndEndsNoWait() throws Exception {
        configure(LEFT);
        configure(WAITING);
        StandalonePeer.Host host = new StandalonePeer.Host(
                "test", LogSpec.UNMANAGED, (method, body) -> Reply.json(404, "{}"), identities -> {});
        try (NodeResources resources = NodeResources.create(1, 2);
                StandalonePeer peer = new StandalonePeer(
                        CoreYaml.read(files.resolve("core.yaml"), Map.of()),
                        resources,
                        new PrometheusMeters(),
                        host,
                        StandalonePeer.Probes.GRAPEVINE)) {
            peer.start();
            GossipPeer before = afterInstallations(peer);
            before.leave(LEFT).join().value();
            configure(new ChannelId("added"));
            Files.writeString(files.resolve("setup/added.tgz"), "no archive");
            IssuedCertificate renewed = organisation.material().tlsAuthority().issueTls(member.name(), hostsInUse());
            Files.write(files.resolve("tls/server.crt"), renewed.pem().toByteArray());
            Files.write(files.resolve("tls/server.key"), renewed.keyPem().toByteArray());

            peer.renew();

            GossipPeer after = afterInstallations(peer);
            assertThat(after).isNotSameAs(before);
            assertThat(after.channels()).containsExactly(WAITING);
            assertThat(after.findings().join())
                    .noneMatch(finding -> finding.name().equals("install_failed"))
                    .anyMatch(finding -> finding.name().equals("setting_up") && finding.unready());
        }
    }

    private LoadedFiles load() throws Exception {
        return LoadedFiles.atStart(
                ByteString.EMPTY, PeerOptions.of(CoreYaml.read(files.resolve("core.yaml"), Map.of())));
    }

    @Test
    void onlyThePeersOwnCertificatesWaitForASibling() throws Exception {
        IssuedCertificate admin = organisation.material().admin().identity();
        Path listed = Files.createDirectories(files.resolve("msp/admincerts")).resolve("listed.pem");
        Files.write(listed, admin.pem().toByteArray());
        LoadedFiles first = load();

        IssuedCertificate renewed = organisation.material().tlsAuthority().issueTls(member.name(), hostsInUse());
        Files.write(files.resolve("tls/server.crt"), renewed.pem().toByteArray());
        Files.write(files.resolve("tls/server.key"), renewed.keyPem().toByteArray());
        assertThat(first.mayPostpone(load())).isTrue();

        Files.delete(listed);
        LoadedFiles unlisted = load();
        assertThat(first.mayPostpone(unlisted)).as("without an administrator").isFalse();

        Files.write(
                Files.createDirectories(files.resolve("msp/crls")).resolve("crl.pem"),
                Revocation.list(organisation.material().authority(), List.of(admin))
                        .toByteArray());
        assertThat(unlisted.mayPostpone(load())).as("with a CRL").isFalse();
    }
}
