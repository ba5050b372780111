package dev.grapevine.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.TestMembers;
import dev.grapevine.proto.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual setup of docs/operate/watch-gossip.md in one shell, with free ports. */
@Tag("system")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class GossipTutorialTest {
    private static final Pattern COMMANDS = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final List<String> PORTS = List.of("7050", "7051", "7061", "7071", "9443", "9444", "9445");

    @TempDir
    Path home;

    @Test
    void theSurvivorsTakeOverAndTheKilledLeaderCatchesUp() throws Exception {
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("bash", "-e", "-c", script())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "PATH",
                        home + ":" + System.getenv("PATH"),
                        "CORE_PEER_WARMUP_ENABLED",
                        "false"));
        installCommand();

        Process shell = builder.start();
        try {
            shell.waitFor(5, TimeUnit.MINUTES);
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }

        assertThat(Files.readString(output))
                .containsPattern("alive +1 +0 +leader +orderers")
                .containsPattern("alive +2 +0 +leader +orderers")
                .contains("equal in all 2 blocks");
        assertThat(shell.waitFor()).as(Files.readString(output)).isZero();
    }

    private static String script() throws IOException {
        String page = Files.readString(Path.of("../docs/operate/watch-gossip.md"));
        String script = COMMANDS.matcher(page.substring(page.indexOf("## Set up peers by hand")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        for (String port : PORTS) {
            script = script.replaceAll(
                    "\\b" + port + "\\b", TestMembers.freeAddress().replaceAll(".*:", ""));
        }
        return "trap 'jobs -pr | xargs -r kill -9' EXIT\n" + script;
    }

    private void installCommand() throws IOException {
        String java = Stream.of(
                        ChildJvm.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        ChildJvm.classPath(),
                        Grapevine.class.getName())
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" "));
        Path command = Files.writeString(home.resolve("grapevine"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
        assertThat(command.toFile().setExecutable(true)).isTrue();
    }
}
