package dev.grapevine.devnet.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A contract that runs in the development network gets a warning if a peer could not build or launch its source. */
class PeerObjectionsTest {
    @TempDir
    Path project;

    private Path write(String file, String content) throws IOException {
        Path path = project.resolve("contract").resolve(file).normalize();
        Files.createDirectories(path.getParent());
        return Files.writeString(path, content);
    }

    private List<String> objections() throws IOException {
        Path sources = project.resolve("contract");
        return Toolchain.of(sources).peerObjections(sources);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            package.json | {"scripts": {"test": "exit 1"}}                                                            | no start script
            package.json | {"scripts": {"start": "fabric-chaincode-node start"}, "devDependencies": {"fabric-shim": "2"}} | script 'start' needs fabric-shim
            package.json | {"scripts": {"start": "node .", "prepare": "x&&tsc"}, "devDependencies": {"typescript": "5"}} | script 'prepare' needs typescript
            go.mod       | replace example.com/shared => ../shared                                                    | needs ../shared
            pom.xml      | <finalName>assets</finalName>                                                              | target/chaincode.jar
            build.gradle | plugins { id 'application' }                                                               | shadowJar
            build.gradle | plugins { id 'com.gradleup.shadow' }                                                       | build/libs/chaincode.jar
            """)
    void theCauseIsNamed(String file, String content, String cause) throws IOException {
        write(file, content);

        assertThat(objections()).singleElement().asString().contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            package.json | {"scripts": {"start": "node .", "build": "tsc"}, "devDependencies": {"typescript": "5"}}
            package.json | {"scripts": {"start": "tsx ."}, "devDependencies": {"tsx": "4"}, "dependencies": {"tsx": "4"}}
            go.mod       | replace example.com/shared => ./shared
            go.mod       | // replace example.com/shared => ../shared
            go.mod       | replace example.com/shared => example.com/fork v1.0.0
            pom.xml      | <outputFile>target/chaincode.jar</outputFile>
            """)
    void aProjectThatAPeerCanLaunchHasNoWarning(String file, String content) throws IOException {
        write(file, content);

        assertThat(objections()).isEmpty();
    }

    @Test
    void aGoModuleThatIsVendoredNeedsNothingAroundIt() throws IOException {
        write("go.mod", "replace example.com/shared => ../shared");
        write("../go.work", "use ./contract");
        assertThat(objections()).hasSize(2).last().asString().contains("go.work");

        write("vendor/modules.txt", "");
        assertThat(objections()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Assets.class, 1", "org/hyperledger/fabric/shim/Chaincode.class, 0"})
    void theJarMustContainTheShim(String entry, int objections) throws IOException {
        write("pom.xml", "");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "Assets");
        try (JarOutputStream jar =
                new JarOutputStream(Files.newOutputStream(write("target/chaincode.jar", "")), manifest)) {
            jar.putNextEntry(new JarEntry(entry));
        }

        assertThat(objections()).hasSize(objections);
    }
}
