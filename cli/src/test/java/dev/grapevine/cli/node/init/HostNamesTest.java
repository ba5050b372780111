package dev.grapevine.cli.node.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cluster.Cluster;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.doctor.HandshakeProbe;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChildJvm;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A JVM with its own hosts file stands for machines whose names and interfaces differ. */
@Tag("system")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class HostNamesTest {
    @Test
    void theChaincodePortBehindNatCanBeBound() throws IOException {
        Endpoint router = new Endpoint("192.0.2.77", 8051);

        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new Addresses(router, router, router).chaincode().toListen());
            assertThat(socket.isBound()).isTrue();
        }
    }

    @Test
    void aMemberOnDebianIsFoundAtTheSecondAddressOfAName(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 web1\n127.0.0.2 both\n127.0.0.1 both\n");

        ChildJvm.Result run = ChildJvm.of(OnDebian.class)
                .logging()
                .under(List.of("env", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=" + directory.resolve("hosts")))
                .run(directory.toString());

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    static final class OnDebian {
        private OnDebian() {}

        public static void main(String[] arguments) throws IOException {
            TestOrganisation organisation = TestOrganisation.peers("Org1", 1, Path.of(arguments[0]));
            MemberMaterial member = organisation.material().nodes().get(0);
            try (NodeResources resources = NodeResources.create(1, 1)) {
                HandshakeProbe probe = new HandshakeProbe(
                        organisation.node(0).identity(),
                        Optional.of(TestOrganisation.tls(member)),
                        List.of(),
                        resources.netty(),
                        Clock.systemUTC());
                for (String host : List.of("web1", "localhost")) {
                    int port = Ports.free();
                    try (Cluster unused = Cluster.of(organisation.folder(member), host + ":" + port)
                            .start()
                            .join()) {
                        assertThat(probe.call("both:" + port).unreachable()).isEmpty();
                        assertThat(probe.call("127.0.0.2:" + port).unreachable().isEmpty())
                                .as("whether %s has all interfaces", host)
                                .isEqualTo(host.equals("web1"));
                    }
                }
            }
        }
    }
}
