package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.PeerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchReaderTest {
    private static final String FILE = """
        peer: {id: peer0, networkId: dev, address: 'peer0.example:7051', tls: {enabled: true}}
        vm:
          endpoint: unix:///nowhere/engine.sock
          docker:
            hostConfig:
              Dns:
              CapDrop: [NET_RAW]
              CpusetCPUs: 0-1
              LogConfig: {Type: json-file, Config: {max-size: "50m", max-file: "5"}}
              Memory: 2147483648
              Privileged: true
        chaincode:
          externalBuilders:
            - {name: first, path: builders/first, propagateEnvironment: [HOME]}
          logging: {level: chatty, shim: warning, format: '%{message}'}
        """;

    @TempDir
    Path directory;

    private LaunchSettings read(Map<String, String> environment) throws IOException, ConfigurationException {
        Settings settings = Settings.read(Files.writeString(directory.resolve("core.yaml"), FILE), environment);
        LaunchSettings launch = LaunchReader.read(settings);
        settings.requireNoFaults();
        return launch;
    }

    @Test
    void anEmbeddedPeerLaunchesNothing() throws Exception {
        TestOrganisation org = TestOrganisation.peers("Org1", 1, directory);
        Path msp = org.folder(org.material().nodes().get(0)).resolve("msp");
        LaunchSettings embedded =
                PeerOptions.embedded(msp, org.mspId(), "peer0:7051", directory).launch();

        assertThat(embedded.builders()).isEmpty();
        assertThat(embedded.others()).isEmpty();
        assertThat(embedded.server().devMode()).isFalse();
    }

    @Test
    void theVariableReplacesTheListOfBuilders() throws Exception {
        assertThat(read(Map.of()).builders())
                .containsExactly(new ExternalBuilder("first", Path.of("builders/first"), List.of("HOME")));
        assertThat(read(Map.of(
                                "CORE_CHAINCODE_EXTERNALBUILDERS",
                                "[{name: mine, path: /b, propagateEnvironment: [A, B]}, {\"Name\": \"c\", \"Path\": \"/c\"}]"))
                        .builders())
                .containsExactly(
                        new ExternalBuilder("mine", Path.of("/b"), List.of("A", "B")),
                        new ExternalBuilder("c", Path.of("/c"), List.of()));
        assertThat(read(Map.of("CORE_CHAINCODE_EXTERNALBUILDERS", "[]")).builders())
                .isEmpty();
    }

    @Test
    void containersGetWhatAGoPeerPassesOnWithTheEnginesNamesAndTypes() throws Exception {
        LaunchSettings launch = read(Map.of("CORE_VM_DOCKER_HOSTCONFIG_NETWORKMODE", "fabric_test"));

        assertThat(launch.server()).isEqualTo(new ServerSettings("peer0.example", "", "", false));
        DockerSettings docker = (DockerSettings) launch.others().get(0);
        assertThat(docker.hostConfig())
                .isEqualTo(Map.of(
                        "NetworkMode",
                        "fabric_test",
                        "CapDrop",
                        List.of("NET_RAW"),
                        "CpusetCpus",
                        "0-1",
                        "Memory",
                        2147483648L,
                        "MemorySwappiness",
                        0L,
                        "OomKillDisable",
                        false,
                        "ReadonlyRootfs",
                        false,
                        "LogConfig",
                        Map.of("Type", "json-file", "Config", Map.of("max-size", "50m", "max-file", "5"))));
        assertThat(docker.environment())
                .containsExactly(
                        "CORE_CHAINCODE_LOGGING_LEVEL=info",
                        "CORE_CHAINCODE_LOGGING_SHIM=warn",
                        "CORE_CHAINCODE_LOGGING_FORMAT=%{message}");
    }

    @Test
    void anEmptyVariableSwitchesDockerOff() throws Exception {
        assertThat(read(Map.of("CORE_VM_ENDPOINT", "")).others()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2g, 0", "2.147483648e+09, 2147483648", "0x10, 16", "-1, -1"})
    void valuesThatAGoPeerAndEarlierReleasesStartWithDoNotStopThePeer(String memory, long bytes) throws Exception {
        LaunchSettings launch = read(Map.of(
                "CORE_VM_DOCKER_HOSTCONFIG_MEMORY", memory,
                "CORE_VM_DOCKER_ATTACHSTDOUT", "yes",
                "CORE_CHAINCODE_INSTALLTIMEOUT", "600"));

        DockerSettings docker = (DockerSettings) launch.others().get(0);
        assertThat(docker.hostConfig()).containsEntry("Memory", bytes);
        assertThat(docker.attachStdout()).isFalse();
        assertThat(launch.installTimeout()).hasMinutes(5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    CORE_CHAINCODE_MODE              | dev            | dev mode needs peer.tls.enabled: false
    CORE_CHAINCODE_EXTERNALBUILDERS  | [{name: mine}] | has a builder without a path
    CORE_CHAINCODE_EXTERNALBUILDERS  | mine           | has 'mine' in place of a list
    CORE_CHAINCODE_EXTERNALBUILDERS  | [{name: mine   | is not YAML
    """)
    void aMistakeStopsThePeerWithItsCause(String variable, String value, String cause) {
        assertThatThrownBy(() -> read(Map.of(variable, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(cause);
    }
}
