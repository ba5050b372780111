package dev.grapevine.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of images, and the scripts that run in containers, here with a directory in place of {@code /chaincode}. */
@Tag("system")
class PlatformTest {
    @TempDir
    Path root;

    @Test
    void namesAreThoseOfAGoPeerWhoseHashSeesTheCapitals() throws IOException {
        String hash = "c8d0659eb03bcdb00b1b4ef16bc7623a7e00070b5f75210f165155fee5e87f99";

        assertThat(Names.of("lab", "peer2.org1", new PackageId("Go_1.0:" + hash)))
                .isEqualTo(new Names(
                        "lab-peer2.org1-go_1.0-" + hash
                                + "-63838b428878acf03e9f99644fc4a14d9ad575c4b09b2946c3998c3132cf7f11",
                        "lab-peer2.org1-Go_1.0-" + hash));
        assertThat(Names.of("", "", new PackageId("a+b:01")).container()).isEqualTo("a-b-01");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    go.mod vendor/           | shop                | input/src      | on  | -mod=vendor,--,shop
    go.mod shop/go.mod       | shop                | input/src      | on  | -mod=readonly,--,shop
    shop/go.mod shop/vendor/ | shop                | input/src/shop | on  | -mod=vendor,--,.
    shop/go.mod              | shop                | input/src/shop | on  | -mod=readonly,--,.
    shop/main.go             | shop                | ``             | off | --,shop
    go.mod                   | a'; $(touch x) -o y | input/src      | on  | -mod=readonly,--,a'; $(touch x) -o y
    """)
    void goIsBuiltAsAModuleIfThereIsOneAndThePathIsNeverShellText(
            String files, String path, String directory, String modules, String arguments) throws Exception {
        for (String file : files.split(" ", -1)) {
            Path entry = root.resolve("input/src").resolve(file);
            Files.createDirectories(file.endsWith("/") ? entry : entry.getParent());
            if (!file.endsWith("/")) {
                Files.createFile(entry);
            }
        }
        program("go", "echo \"$PWD $GO111MODULE\"; IFS=,; echo \"$*\"");
        ChaincodePackage source =
                new TestArchive().asPackage("{\"type\": \"golang\", \"label\": \"a\", \"path\": \"" + path + "\"}");

        assertThat(run(Platform.GOLANG.buildCommand(source, DockerSettings.Images.defaults())))
                .containsExactly(
                        root.resolve(directory) + " " + modules,
                        "build,-v,-ldflags,-linkmode external -extldflags '-static',-o," + root + "/output/chaincode,"
                                + arguments);
    }

    @Test
    void nodeIsBuiltAndStartedByTheImagesScriptsIfItHasThem() throws Exception {
        Files.createFile(Files.createDirectories(root.resolve("input/src")).resolve("package.json"));
        program("npm", "echo npm \"$@\" with *");
        List<String> build =
                Platform.NODE.buildCommand(new TestArchive().asPackage("node", "a"), DockerSettings.Images.defaults());
        assertThat(run(build)).containsExactly("npm install --production with package.json");

        program("build.sh", "echo built");
        program("start.sh", "echo started \"$@\"");
        assertThat(run(build)).containsExactly("built");
        assertThat(run(Platform.NODE.startCommand("[::1]:7052"))).containsExactly("started --peer.address [::1]:7052");
    }

    private void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve(name), "#!/bin/sh\n" + script + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    private List<String> run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(command.stream()
                        .map(word -> word.replace("/chaincode/", "${ROOT}/"))
                        // The directory's name may have spaces.
                        .map(word -> word.contains("${ROOT}") ? "IFS=; " + word : word)
                        .toList())
                .directory(root.toFile())
                .redirectErrorStream(true);
        // The shell would otherwise resolve symbolic links, and the temporary directory of macOS is behind one.
        shell.environment().put("PWD", root.toString());
        shell.environment().put("ROOT", root.toString());
        shell.environment().merge("PATH", root.toString(), (usual, own) -> own + ":" + usual);
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
