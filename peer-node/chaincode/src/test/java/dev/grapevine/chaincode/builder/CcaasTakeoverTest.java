package dev.grapevine.chaincode.builder;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.connection.ServiceLauncher;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Launches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that Fabric's builder has built on a Go peer. Its addresses are invalid, so that the error shows which one the peer has read. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CcaasTakeoverTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    ccaas | false | {"address": "current"} | current
    ccaas | false | ''                     | kept
    ccaas | true  | {"address": "current"} | kept
    other | false | {"address": "current"} | kept
    """)
    void theVariableFillsInTheAddressIfTheBuiltInLauncherReplacesTheBuilder(
            String type, boolean builderExists, String variable, String address, @TempDir Path directory)
            throws IOException {
        ChaincodePackage service = new TestArchive()
                .file("connection.json", "{\"address\": \"{{.address}}\"}")
                .asPackage(type, "shop");
        Path builds = directory.resolve("builds");
        Path kept = KeptBuild.of(builds, service.id()).directory();
        Files.createDirectories(kept.resolve("bld"));
        Files.writeString(kept.resolve("build-info.json"), "{\"builder_name\":\"ccaas_builder\"}");
        Files.writeString(
                Files.createDirectories(kept.resolve("release/chaincode/server"))
                        .resolve("connection.json"),
                "{\"address\": \"kept\"}");
        ExternalBuilder builder = builderExists
                ? new ScriptedBuilders(directory).add("ccaas_builder", "detect", "")
                : new ExternalBuilder("ccaas_builder", directory.resolve("absent"), List.of());

        try (TestHost host = new TestHost(directory)) {
            host.packages.add(service);
            host.environment.put("CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG", variable);
            Launches peer = host.launches(
                    new BuilderLauncher(List.of(builder), builds, host.dialer(), host.context(false)),
                    new ServiceLauncher(host.dialer(), TemplateValues.of(host.environment)));

            assertThatThrownBy(peer.open(service.id())::join).hasMessageContaining("is '" + address + "', not host");
        }
    }
}
