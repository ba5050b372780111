package dev.grapevine.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.node.TestMembers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ForwardedPortTest {
    @Test
    void theCertificateIsCheckedAgainstTheGivenName(@TempDir Path directory) throws IOException {
        Path cluster = directory.resolve("cluster");
        assertThat(CommandRun.of("cluster", "init", "web1", "--output", cluster.toString())
                        .exitCode())
                .isZero();
        String address = TestMembers.freeAddress();
        String administrator = cluster.resolve("users/Admin@cluster").toString();
        Function<String, CommandRun> calling = name -> CommandRun.of(
                "data", "list", "routes", "--peer", address, "--identity", administrator, "--tls-server-name", name);

        try (Cluster member =
                Cluster.of(cluster.resolve("peers/web1"), address).start().join()) {
            assertThat(calling.apply(member.self().join().name()).out()).startsWith("no value");
            assertThat(calling.apply("web_2").err()).contains("is not for web_2");
            assertThat(calling.apply("web1:7051").err()).contains("is not a host name");
        }
    }
}
