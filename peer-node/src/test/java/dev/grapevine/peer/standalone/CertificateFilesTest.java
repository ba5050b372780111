package dev.grapevine.peer.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.node.EnrolledTls;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.config.NodeConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@EnabledOnOs(OS.LINUX)
class CertificateFilesTest {
    @Test
    void aKeyThatOnlyRootCanReadIsNoError(@TempDir Path directory) throws Exception {
        Path key = Files.createDirectories(directory.resolve("msp/keystore")).resolve("priv_sk");
        Files.setPosixFilePermissions(Files.createFile(key), Set.of());
        Path config = Files.writeString(
                directory.resolve("core.yaml"),
                "peer: {address: 'localhost:7051', localMspId: Org1MSP, mspConfigPath: msp, tls: {enabled: false}}");

        ChildJvm.Result run = ChildJvm.of(Watch.class)
                .under(Files.isReadable(key) ? List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all") : List.of())
                .run(config.toString());

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    @Test
    void aChangeInAnyDirectoryOfFabricCaIsNoticed(@TempDir Path directory) throws Exception {
        TestOrganisation organisation = TestOrganisation.peers("Org1", 1, directory);
        EnrolledTls tls = EnrolledTls.write(
                directory.resolve("tls"), organisation.material().tlsAuthority());
        Files.createDirectory(directory.resolve("msp"));
        Path config = Files.writeString(directory.resolve("core.yaml"), """
            peer:
              address: localhost:7051
              localMspId: Org1MSP
              mspConfigPath: msp
              tls: {enabled: true, cert: {file: tls/signcerts}, key: {file: tls/keystore}, rootcert: {file: tls/tlscacerts}}
            """);
        NodeConfiguration node = NodeConfiguration.read(config, Map.of());

        for (String part : List.of("signcerts", "keystore", "tlscacerts", "tlsintermediatecerts")) {
            ByteString before = CertificateFiles.hash(node);
            Files.write(
                    directory.resolve("tls/" + part + "/new"), tls.leaf().pem().toByteArray());
            assertThat(CertificateFiles.hash(node)).as(part).isNotEqualTo(before);
        }
    }

    static final class Watch {
        private Watch() {}

        public static void main(String[] arguments) throws Exception {
            assertThat(CertificateFiles.hash(NodeConfiguration.read(Path.of(arguments[0]), Map.of())))
                    .isNotEmpty();
        }
    }
}
