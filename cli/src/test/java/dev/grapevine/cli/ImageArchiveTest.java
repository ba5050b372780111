package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Tag("system")
class ImageArchiveTest {
    @TempDir
    Path folder;

    @Test
    void hasDockersManifestBesideTheOciIndex() throws Exception {
        String manifest = "a".repeat(64);
        String config = "b".repeat(64);
        String lower = "d".repeat(64);
        String upper = "c".repeat(64);
        Files.writeString(folder.resolve("index.json"), "{\"manifests\":[%s]}".formatted(descriptor(manifest)));
        Files.writeString(
                Files.createDirectories(folder.resolve("blobs/sha256")).resolve(manifest),
                "{\"config\":%s,\"layers\":[%s,%s]}"
                        .formatted(descriptor(config), descriptor(lower), descriptor(upper)));
        run("tar", "-cf", "image.tar", "index.json", "blobs/sha256/" + manifest);

        run(
                "bash",
                Path.of("../config/image/add-docker-manifest").toAbsolutePath().toString(),
                "image.tar",
                "grapevine:1");

        assertThat(run("tar", "-tf", "image.tar").lines()).contains("index.json", "manifest.json");
        assertThat(run("tar", "-xOf", "image.tar", "manifest.json"))
                .isEqualTo(
                        "[{\"Config\":\"blobs/sha256/%s\",\"RepoTags\":[\"grapevine:1\"],\"Layers\":[\"blobs/sha256/%s\",\"blobs/sha256/%s\"]}]",
                        config, lower, upper);
    }

    private static String descriptor(String digest) {
        return "{\"digest\":\"sha256:" + digest + "\"}";
    }

    private String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
