package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script that starts Java, as it is in an unpacked archive; in Java's place is one that tells how it was called. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class LauncherTest {
    @TempDir
    Path folder;

    @Test
    void findsItsFilesBehindALinkAndReadsUtf8WithoutALocaleAndHonoursTmpdir() throws Exception {
        Path home = folder.resolve("opt");
        Files.createDirectories(home.resolve("classes.jsa.tried"));
        Path java = home.resolve("runtime/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, "#!/bin/sh\necho \"$LC_ALL $*\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.copy(Path.of("../config/launch"), home.resolve("grapevine"));
        Path link = Files.createSymbolicLink(folder.resolve("grapevine"), Path.of("opt/grapevine"));

        ProcessBuilder call = new ProcessBuilder("bash", link.toString(), "peers").redirectErrorStream(true);
        call.environment().keySet().removeIf(name -> name.equals("LANG") || name.startsWith("LC_"));
        call.environment().put("TMPDIR", "/var/my tmp");
        Process process = call.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(said)
                .startsWith("C.UTF-8 ")
                .contains("-Djava.io.tmpdir=/var/my tmp ", "-Djna.tmpdir=/var/my tmp ")
                .endsWith("-jar " + home.toRealPath().resolve("grapevine.jar") + " peers\n");
    }
}
