package dev.grapevine.devnet.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.ByteString;
import dev.grapevine.base.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolchainTest {
    @TempDir
    Path sources;

    @TempDir
    Path output;

    private final List<String> commands = new ArrayList<>();

    private List<String> build() throws IOException {
        return Toolchain.of(sources).build(new Workspace(sources, output, commands::add), false);
    }

    private Path write(String file, String content) throws IOException {
        Files.createDirectories(sources.resolve(file).getParent());
        Path written = Files.writeString(sources.resolve(file), content);
        assertThat(written.toFile().setExecutable(true)).isTrue();
        return written;
    }

    private Path jar(String file, String attributes) throws IOException {
        Manifest manifest = new Manifest(
                ByteString.copyFromUtf8("Manifest-Version: 1.0\n" + attributes).newInput());
        new JarOutputStream(Files.newOutputStream(write(file, "")), manifest).close();
        return sources.resolve(file);
    }

    static final class ClassPathPrinter {
        private ClassPathPrinter() {}

        public static void main(String[] arguments) {
            System.out.print(System.getProperty("java.class.path"));
        }
    }

    @Test
    @Tag("system")
    void aClassPathMayBeLongerThanACommandLine() throws IOException {
        String classPath =
                System.getProperty("java.class.path") + (File.pathSeparator + "the #1\\new.jar").repeat(10_000);
        List<String> command = JavaToolchain.command(ChildJvm.java(), classPath, ClassPathPrinter.class.getName());

        Process process = new ProcessBuilder(JavaToolchain.shortened(command, output)).start();

        assertThat(process.getInputStream()).hasContent(classPath);
    }

    @Test
    void theVendorDirectoryOfAnEnclosingGoModuleIsUsed() throws IOException {
        write("go.mod", "malformed, so the build fails at once whether or not Go is installed");
        write("cmd/main.go", "");
        Workspace workspace = new Workspace(sources.resolve("cmd"), output, commands::add);
        assertThatThrownBy(() -> new GoToolchain().build(workspace, false)).isInstanceOf(IOException.class);
        write("vendor/modules.txt", "");
        assertThatThrownBy(() -> new GoToolchain().build(workspace, false)).isInstanceOf(IOException.class);

        assertThat(commands)
                .filteredOn(line -> line.startsWith("running"))
                .map(line -> line.contains("-mod=vendor"))
                .containsExactly(false, true);
    }

    @Test
    void aCollectorInTheEnvironmentReplacesTheSerialOne() {
        assertThat(JavaToolchain.command("java", "", "Main", Map.of("JAVA_TOOL_OPTIONS", "-Xmx1g -XX:+UseG1GC")))
                .doesNotContain("-XX:+UseSerialGC");
        assertThat(JavaToolchain.command("java", "", "Main", Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseGCOverheadLimit")))
                .contains("-XX:+UseSerialGC");
    }

    @Test
    void aCurrentJarRunsFromACopyWithItsLibrariesAndAnOutdatedOneIsBuilt() throws IOException {
        write("pom.xml", "");
        write("mvnw", "#!/bin/sh\n");
        Path jar = jar("target/assets.jar", "Main-Class: Assets\nClass-Path: lib/the%20shim.jar\n");
        jar("target/assets-sources.jar", "");
        write("target/half-written.jar", "PK");

        assertThat(build())
                .endsWith(output.resolve("chaincode.jar") + ":" + sources.resolve("target/lib/the shim.jar"), "Assets");
        assertThat(commands).isEmpty();

        Files.setLastModifiedTime(jar, FileTime.fromMillis(1));
        build();
        assertThat(commands).containsExactly("running ./mvnw --batch-mode --quiet -Dmaven.test.skip package");
    }

    @Test
    void aGradleApplicationWithoutARunnableJarRunsFromItsDistribution() throws IOException {
        write("build.gradle", "plugins { id 'application' }");
        write("gradlew", """
                #!/bin/sh
                mkdir -p build/libs build/install/assets/lib
                touch build/libs/assets.jar build/install/assets/lib/assets.jar 'build/install/assets/lib/a shim.jar'
                """);

        assertThat(build())
                .endsWith(
                        output.resolve("chaincode.jar") + ":" + sources.resolve("build/install/assets/lib/a shim.jar"),
                        "org.hyperledger.fabric.contract.ContractRouter");
        build();
        assertThat(commands).containsExactly("running ./gradlew --quiet installDist");
    }

    @Test
    void aMemberOfAnNpmWorkspaceUsesTheInstallationAtItsRoot() throws IOException {
        write("apps/assets/package.json", "{}");
        Path shim = write("node_modules/fabric-shim/cli.js", "");
        write("node_modules/.package-lock.json", "{\"packages\": {\"apps/assets\": {}}}");
        Path contract = sources.resolve("apps/assets");
        Workspace workspace = new Workspace(contract, output, command -> fail(command));

        assertThat(Toolchain.of(contract).build(workspace, false)).endsWith(shim.toString(), "start");
    }

    @Test
    void aFailedBuildHasTheCompilersOutputWithoutItsColours() throws IOException {
        write("build.gradle", "plugins { id 'com.gradleup.shadow' }");
        write("gradlew", "#!/bin/sh\nprintf '\\033[1mAsset.java:3: error\\033[m' >&2; exit 3");

        assertThatThrownBy(this::build)
                .hasMessage(
                        "the build failed: './gradlew --quiet shadowJar' exited with status 3\nAsset.java:3: error");
    }

    @Test
    void aBuildWithoutARunnableJarSaysWhatIsMissing() throws IOException {
        write("pom.xml", "");
        write("mvnw", "#!/bin/sh\n");

        assertThatThrownBy(this::build).hasMessageStartingWith("the build has left no jar with a Main-Class");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fabric-chaincode-node server --chaincode-address=$ADDRESS --chaincode-id $ID | true
            set -x && fabric-chaincode-node server --chaincode-tls-key-file=/key.pem     | true
            fabric-chaincode-node server --chaincode-id=$ID --module-path=dist           | false
            node service.js                                                              | false
            """)
    void theShimsServerIsReplacedByItsClient(String start, boolean dials) throws IOException {
        write("node_modules/.bin/fabric-chaincode-node", "");
        write("node_modules/fabric-shim/cli.js", "");
        write("package.json", "{\"scripts\": {\"start\": \"" + start + "\"}}");

        assertThat(Toolchain.canDial(build())).isEqualTo(dials);
    }

    @Test
    void npmStartsANodeContractOnlyIfItsStartScriptIsUnusual() throws IOException {
        write("node_modules/.bin/fabric-chaincode-node", "");
        Path shim = write("node_modules/fabric-shim/cli.js", "");
        write("package.json", "{\"scripts\": {\"start\": \"fabric-chaincode-node start\"}}");
        assertThat(build())
                .containsExactly(
                        "node", "--require", output.resolve("preload.cjs").toString(), shim.toString(), "start");

        write("package.json", "{\"scripts\": {\"start\": \"node marbles.js\"}}");
        assertThat(build()).startsWith("npm", "start");
        assertThat(commands).isEmpty();
    }
}
