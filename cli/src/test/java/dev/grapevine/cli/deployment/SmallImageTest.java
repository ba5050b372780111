package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Starts the image of {@code config/package image}. The property {@code small.image} names its archive. */
@Tag("system")
@EnabledIfSystemProperty(named = "small.image", matches = ".+")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class SmallImageTest {
    private static Container.Image image;

    @TempDir
    private Path folder;

    @BeforeAll
    static void unpack(@TempDir Path directory) throws Exception {
        image = Container.Image.unpack(Path.of(System.getProperty("small.image")), directory);
    }

    private Container container() throws IOException {
        return new Container(image, Files.createTempDirectory(folder, "container"));
    }

    @Test
    void startsAPeerWithTheClassesOfTheCdsArchive() throws Exception {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        Path own = folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab");
        Files.writeString(own.resolve("core.yaml"), """
            peer:
              id: peer0
              address: peer0.org1.lab:7051
              localMspId: Org1MSP
              mspConfigPath: msp
              fileSystemPath: /var/lib/grapevine
              tls: {enabled: true, cert: {file: tls/server.crt}, key: {file: tls/server.key}, rootcert: {file: tls/ca.crt}}
              gossip: {externalEndpoint: "peer0.org1.lab:7051"}
            """);

        try (Container container = container()
                .mount(own, "/etc/grapevine")
                .prepare("chown 1000 root/var/lib/grapevine")
                .variables(ImageChecks.CLASS_LOG)
                .enter("node", "start", "--config", "/etc/grapevine/core.yaml")) {
            container.await("Started peer");
            ImageChecks.assertUsedTheArchive(container.log());
        }
    }

    @Test
    void runsQuietlyWithoutAUsableCdsArchive() throws Exception {
        for (String spoiler : ImageChecks.SPOILERS) {
            try (Container container = container().prepare(spoiler).enter("--version")) {
                assertThat(container.exitStatus()).as(spoiler).isZero();
                assertThat(container.log()).as(spoiler).matches("grapevine \\S+\n");
            }
        }
    }

    @Test
    void hasTheProgramsThatRemediesName() throws Exception {
        try (Container peer = container().execute(List.of("peer"), "version");
                Container jstack = container().execute(List.of("jstack"), "-h")) {
            assertThat(peer.exitStatus()).as(peer.log()).isZero();
            assertThat(peer.log()).startsWith("peer:");
            assertThat(jstack.exitStatus()).as(jstack.log()).isZero();
        }
    }

    @Test
    void hasNoNativeLibrariesOfOtherPlatforms() throws Exception {
        ImageChecks.assertHasOnlyItsOwnNativeLibraries(image);
    }
}
