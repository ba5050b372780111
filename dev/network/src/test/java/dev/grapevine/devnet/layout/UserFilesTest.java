package dev.grapevine.devnet.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A network's directory may lie among the user's files, which it neither changes nor mixes with its keys. */
class UserFilesTest {
    @TempDir
    Path project;

    @TempDir
    Path store;

    private Layout prepare(String... organisations) throws IOException {
        Layout layout = Layout.of(
                Topology.of(List.of(organisations), Map.of(), List.of()),
                project,
                7050,
                Exposure.LOOPBACK,
                Optional.empty());
        try (DataDirectory data = DataDirectory.open(project)) {
            new Credentials(layout, data).complete();
            new ShellVariables(layout, layout.organisation("Org1")).write(Map.of(ShellVariables.CHAINCODE, "basic"));
        }
        return layout;
    }

    @ParameterizedTest
    @ValueSource(strings = {"MY_SETTING=1\n", "export CORE_PEER_ADDRESS=production:7051\n"})
    void theUsersOwnVariablesStay(String content) throws IOException {
        Path own = Files.writeString(project.resolve("org1.env"), content);

        assertThatThrownBy(() -> prepare("Org1"))
                .hasMessageStartingWith(own + " has content that the network has not written");
        assertThat(own).hasContent(content);
    }

    @Test
    void nothingIsWrittenThroughALink() throws IOException {
        Path elsewhere = store.resolve("missing");
        Files.createSymbolicLink(project.resolve("org1.env"), elsewhere);

        assertThatThrownBy(() -> prepare("Org1")).hasMessageContaining("org1.env has content");
        assertThat(elsewhere).doesNotExist();
    }

    @Test
    void theNetworksOwnVariablesAreReplacedUntilTheUserAddsALine() throws IOException {
        Path variables = project.resolve("org1.env");
        prepare("Org1", "Org2");

        prepare("Org1");
        assertThat(variables).content().doesNotContain("PEER0_ORG2_CA");

        Files.writeString(variables, "export MY_SETTING=1\n", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> prepare("Org1")).hasMessageStartingWith(variables + " has content");
    }

    @Test
    void theVariablesOfAnEarlierReleaseAreReplacedByThoseThatRemoveLeftovers() throws IOException {
        Path variables = Files.writeString(
                project.resolve("org1.env"), "unset GRAPEVINE_IDENTITY\nexport GRAPEVINE_CHANNEL=trade\n");

        prepare("Org1");

        assertThat(Files.readAllLines(variables))
                .contains(
                        "unset GRAPEVINE_CHANNEL",
                        "export GRAPEVINE_CHAINCODE=basic",
                        "unset CORE_PEER_TLS_SERVERHOSTOVERRIDE",
                        "unset CORE_PEER_TLS_CLIENTKEY_FILE")
                .anyMatch(line -> line.startsWith("export no_grpc_proxy='localhost,127.0.0.1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "scratch"})
    void aDataDirectoryOfTheUsersIsNotTakenOver(String name) throws IOException {
        Path own = Files.createFile(Files.createDirectories(project.resolve("grapevine-data/" + name))
                .resolve("notes"));

        assertThatThrownBy(() -> prepare("Org1"))
                .hasMessageContaining("holds files that no development network has written");
        assertThat(own).exists();
    }

    @Test
    void gitIgnoresEveryKeyAndNoneOfTheUsersFiles() throws IOException {
        Layout layout = prepare("Org1");

        assertThat(List.of(
                        layout.orderer().directory(),
                        layout.organisation("Org1").directory(),
                        project.resolve("grapevine-data")))
                .allSatisfy(
                        directory -> assertThat(directory.resolve(".gitignore")).hasContent("*"));
        assertThat(project.toFile().list()).containsExactlyInAnyOrder("org1.env", "organizations", "grapevine-data");
    }

    @Test
    void aNewNetworkKeepsItsKeysOutsideTheContract() throws IOException {
        Path local = project.resolve(".grapevine");
        DefaultDirectory directory = new DefaultDirectory(local, store);
        assertThat(directory.root(List.of(project.resolve("contract")))).isEqualTo(local);

        Path root = directory.root(List.of(project));
        assertThat(root).hasParent(store);
        assertThat(directory.root(List.of())).isEqualTo(root);

        PrivateFiles.deleteTree(local);
        assertThat(directory.root(List.of(project))).isNotEqualTo(root);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            package.json     | {"dependencies": {"fabric-contract-api": "~2.5"}}                    | true
            package.json     | {"dependencies": {"fabric-shim": "~2.5"}}                            | true
            go.mod           | require github.com/hyperledger/fabric-contract-api-go/v2 v2.2.0      | true
            go.mod           | require github.com/hyperledger/fabric-chaincode-go/v2 v2.0.0         | true
            build.gradle.kts | implementation("org.hyperledger.fabric-chaincode-java:fabric-chaincode-shim:2.5.+") | true
            pom.xml          | <artifactId>fabric-chaincode-shim</artifactId>                       | true
            pom.xml          | <packaging>pom</packaging><artifactId>fabric-chaincode-shim</artifactId> | false
            package.json     | {"dependencies": {"@hyperledger/fabric-gateway": "^1.7"}}            | false
            """)
    void aContractThatIsNotNamedIsRecognisedByItsDependencies(String file, String content, boolean isContract)
            throws IOException {
        Files.writeString(project.resolve(file), content);

        Path root = new DefaultDirectory(project.resolve(".grapevine"), store).root(List.of());

        assertThat(root).hasParentRaw(isContract ? store : project);
    }

    @Test
    void aMovedProjectKeepsItsNetworkAndACopyGetsAnother() throws IOException {
        Path root = new DefaultDirectory(project.resolve("first"), store).root(List.of(project));
        Path moved = Files.move(project.resolve("first"), project.resolve("moved"));
        assertThat(new DefaultDirectory(moved, store).root(List.of(project))).isEqualTo(root);

        Path copy = Files.createDirectory(project.resolve("copy"));
        Files.copy(moved.resolve("location"), copy.resolve("location"));

        assertThat(new DefaultDirectory(copy, store).root(List.of(project))).isNotEqualTo(root);
        assertThat(new DefaultDirectory(moved, store).root(List.of(project))).isEqualTo(root);
    }

    @Test
    void aMovedProjectKeepsItsNetworkIfItsFormerPathCannotBeEntered() throws IOException {
        Path root = new DefaultDirectory(project.resolve("first"), store).root(List.of(project));
        Path moved = Files.move(project.resolve("first"), project.resolve("moved"));
        Files.createFile(project.resolve("first"));

        assertThat(new DefaultDirectory(moved, store).root(List.of(project))).isEqualTo(root);
    }

    @Test
    void aStoreThatCannotBeEnteredGetsARemedy() throws IOException {
        Path local = project.resolve(".grapevine");
        new DefaultDirectory(local, store).root(List.of(project));
        Path closed = Files.createFile(project.resolve("closed"));

        assertThatThrownBy(() -> new DefaultDirectory(local, closed).root(List.of(project)))
                .hasMessageContaining("--dir");
    }

    @Test
    void anExistingNetworkStaysInsideTheContract() throws IOException {
        Path local = project.resolve(".grapevine");
        Files.createDirectories(local.resolve("organizations"));

        assertThat(new DefaultDirectory(local, store).root(List.of(project))).isEqualTo(local);
    }

    @Test
    void theRecordedLocationCannotLeadOutOfTheStore() throws IOException {
        Files.writeString(project.resolve("location"), "../elsewhere");

        assertThatThrownBy(() -> new DefaultDirectory(project, store).root(List.of()))
                .hasMessageContaining("does not name a network");
    }
}
