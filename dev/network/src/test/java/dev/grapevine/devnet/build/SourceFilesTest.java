package dev.grapevine.devnet.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceFilesTest {
    @TempDir
    Path root;

    private SourceFiles watch(String manifest, Path... others) throws IOException {
        write(manifest, "");
        SourceFiles sources = new SourceFiles(root, Toolchain.of(root), List.of(others), root.resolve("network"));
        sources.poll();
        return sources;
    }

    private Path write(String file, String content) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), content);
    }

    @ParameterizedTest
    @CsvSource({
        "go.mod, build/asset.go",
        "go.mod, META-INF/statedb/couchdb/indexes/owner.json",
        "package.json, lib/asset.js",
        "package.json, src/dist/asset.ts",
        "pom.xml, src/main/java/target/Asset.java",
        "build.gradle, collections_config.json"
    })
    void aSourceCountsWhenItIsAddedChangedAndRemoved(String manifest, String source) throws IOException {
        SourceFiles sources = watch(manifest);

        write(source, "one");
        assertThat(sources.poll()).contains(Path.of(source));
        assertThat(sources.poll()).isEmpty();
        write(source, "three");
        assertThat(sources.poll()).contains(Path.of(source));
        Files.delete(root.resolve(source));
        assertThat(sources.poll()).contains(Path.of(source));
    }

    @ParameterizedTest
    @CsvSource({
        "go.mod, asset_test.go",
        "go.mod, .#asset.go",
        "go.mod, network/connection-org1.json",
        "package.json, package-lock.json",
        "package.json, dist/asset.js",
        "package.json, node_modules/shim/index.js",
        "package.json, output.txt",
        "pom.xml, dependency-reduced-pom.xml",
        "pom.xml, target/maven-archiver/pom.properties",
        "pom.xml, src/main/Asset.java~",
        "build.gradle, .gradle/gc.properties"
    })
    void theFilesOfBuildsEditorsAndTheNetworkDoNotCount(String manifest, String file) throws IOException {
        SourceFiles sources = watch(manifest);

        write(file, "text");

        assertThat(sources.poll()).isEmpty();
    }

    @Test
    void whatABuildWritesCountsOnlyWhenItIsEditedLater() throws IOException {
        write("contract-metadata/metadata.json", "outdated");
        Files.setLastModifiedTime(write("lib/old.js", "one"), FileTime.fromMillis(1));
        SourceFiles sources = watch("package.json");
        for (String content : List.of("one", "three")) {
            for (String file : List.of("generated.json", "contract-metadata/metadata.json", "lib/old.js")) {
                write(file, content);
            }
            sources.acceptOutputs();
            assertThat(sources.poll()).isEmpty();
        }
        write("generated.json", "by hand");
        assertThat(sources.poll()).contains(Path.of("generated.json"));
    }

    @Test
    void aFileWithTheTimeOfTheBuildCausesOnlyOneReload() throws IOException {
        write("built.json", "9");
        SourceFiles sources = watch("package.json");
        write("built.json", "10");
        sources.acceptOutputs();
        assertThat(sources.poll()).isPresent();
        write("built.json", "100");
        sources.acceptOutputs();
        assertThat(sources.poll()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "index.js",
        "src/new.ts",
        "package.json",
        "collections_config.json",
        "META-INF/statedb/couchdb/indexes/a.json"
    })
    void anEditDuringEachBuildCounts(String file) throws IOException {
        write("index.js", "");
        SourceFiles sources = watch("package.json");
        for (String content : List.of("one", "three")) {
            write(file, content);
            sources.acceptOutputs();
            assertThat(sources.poll()).contains(Path.of(file));
        }
    }

    @Test
    void theOutputOfTypeScriptDoesNotCount() throws IOException {
        write("tsconfig.json", "{\n  // \"outDir\": \"src\",\n  \"outDir\": \"./lib/\"\n}");
        SourceFiles sources = watch("package.json");

        write("lib/index.js", "text");
        assertThat(sources.hasChanged()).isFalse();
        write("src/index.ts", "text");
        assertThat(sources.hasChanged()).isTrue();
        assertThat(sources.poll()).contains(Path.of("src/index.ts"));
    }

    @Test
    void aFileThatIsRewrittenWithTheSameContentDoesNotCount() throws IOException {
        Path generated = write("lib/index.js", "text");
        SourceFiles sources = watch("package.json");

        Files.setLastModifiedTime(generated, FileTime.fromMillis(1));

        assertThat(sources.poll()).isEmpty();
    }

    @Test
    void aCollectionsFileOutsideTheContractCountsAndACycleOfLinksDoesNoHarm(@TempDir Path elsewhere)
            throws IOException {
        Files.createSymbolicLink(root.resolve("again"), root);
        Path collections = elsewhere.resolve("collections");
        SourceFiles sources = watch("go.mod", collections);

        Files.writeString(collections, "[]");

        assertThat(sources.poll()).contains(root.relativize(collections));
    }
}
