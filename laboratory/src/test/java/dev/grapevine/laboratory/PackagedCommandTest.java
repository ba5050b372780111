package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.laboratory.bench.rig.Await;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command as it is shipped: a jar and the libraries beside it. Maven runs this once they are there. */
@Timeout(300)
@Tag("system")
class PackagedCommandTest {
    private static final Path HOME = Path.of("..", "cli", "target");

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @Tag("full")
    void theDemoEndsWithEqualLedgers() throws Exception {
        Files.createDirectories(HOME.resolve("classes.jsa.tried"));

        assertThat(output(0, "../config/launch", "--home", HOME.toString(), "demo"))
                .contains("kill -9")
                .endsWith("\nok\n");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @Tag("full")
    void theCommandsOfAKeptDemoReplaceItsLeaderAndASignalLeavesNothing(@TempDir Path directory) throws Exception {
        Files.createDirectories(HOME.resolve("classes.jsa.tried"));
        Path launcher = Files.writeString(
                directory.resolve("grapevine"), "#!/bin/bash\n. ../config/launch --home " + HOME + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        Path temporary = Files.createDirectory(directory.resolve("Ann's files"));
        NodeProcess demo = new NodeProcess(
                "demo",
                List.of(launcher.toString(), "demo", "--keep", "--peers=3", "--blocks=16"),
                // The shell was set up for another peer.
                Map.of(
                        "TMPDIR",
                        temporary.toString(),
                        "CORE_PEER_MSPCONFIGPATH",
                        "/nowhere",
                        "CORE_PEER_TLS_SERVERHOSTOVERRIDE",
                        "other"),
                directory.resolve("log"));
        demo.start();
        try {
            Await.until(
                    "the demo is not ready",
                    () -> !demo.isAlive() || demo.lastWords().contains("Ctrl-C"));
            assertThat(demo.lastWords()).contains("Ctrl-C");
            List<String> commands = demo.lastWords()
                    .lines()
                    .dropWhile(line -> !line.startsWith("To list"))
                    .filter(line -> line.startsWith("  "))
                    .toList();
            String list = "export GRAPEVINE_CHANNEL=other\n" + commands.get(0) + "\n" + commands.get(1);
            String leader = demo.lastWords().replaceAll("(?s).*To kill (\\w+).*", "(?m)^$1");
            awaitRows(list, leader + ".* leader ");

            output(0, "sh", "-c", commands.get(2));
            awaitRows(list, leader + ".* offline ", "alive .* leader ");
            output(0, "sh", "-c", commands.get(3));
            awaitRows(list, leader + ".* alive .* 0 +(follower|leader) ");

            List<ProcessHandle> children = demo.handle().children().toList();
            demo.handle().destroy();
            Await.until("the demo has not exited", () -> !demo.isAlive());
            assertThat(demo.lastWords()).endsWith("\nok");
            assertThat(children).hasSize(5).noneMatch(ProcessHandle::isAlive);
            assertThat(temporary).isDirectoryNotContaining("regex:.*/grapevine\\d+");
        } finally {
            demo.handle().descendants().forEach(ProcessHandle::destroyForcibly);
            demo.kill();
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @Tag("full")
    void anInterruptedDemoRemovesItsDirectory(@TempDir Path directory) throws Exception {
        Files.createDirectories(HOME.resolve("classes.jsa.tried"));
        NodeProcess demo = new NodeProcess(
                "demo",
                List.of("../config/launch", "--home", HOME.toString(), "demo", "--peers=3"),
                Map.of("TMPDIR", directory.toString()),
                directory.resolve("log"));
        demo.start();
        try {
            Await.until("the peers have not started", () -> demo.lastWords().contains("peer2"));
            assertThat(directory).isDirectoryContaining("regex:.*/grapevine\\d+");
        } finally {
            demo.stop();
        }

        assertThat(directory).isDirectoryNotContaining("regex:.*/grapevine\\d+");
    }

    /** Repeats a command until its output has all patterns, or the test times out. */
    private static void awaitRows(String command, String... patterns) throws IOException, InterruptedException {
        while (true) {
            String table = output(0, "sh", "-c", command);
            if (Stream.of(patterns)
                    .allMatch(pattern -> Pattern.compile(pattern).matcher(table).find())) {
                return;
            }
        }
    }

    @Test
    void simulatesWithAllThatTheSimulatorStandsOn() throws Exception {
        assertThat(run(0, "simulate", "--peers", "2", "--duration", "1s")).contains("2 ordered", "trace");
    }

    @Test
    void knowsTheBenchmarks() throws Exception {
        assertThat(run(0, "bench", "--help")).contains("validate", "availability");
    }

    @Test
    void describesTheCommandsOfTheLaboratory() throws Exception {
        assertThat(run(0, "--help")).contains("bench", "simulate", "sweep");
        assertThat(run(0, "help", "verify", "endorsements")).contains("--release");
        assertThat(run(0, "completion")).contains("lost-orderer", "partition-heal");
    }

    @Test
    void aNodeHasNeitherTheLaboratoryNorTestFixturesOnItsClassPath() throws Exception {
        try (JarFile jar = new JarFile(HOME.resolve("grapevine.jar").toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Class-Path"))
                    .contains("grapevine-peer-node")
                    .doesNotContain("-tests.jar", "simulation", "laboratory");
        }
    }

    /** Names and packages are there for good once a program with modules relies on them. */
    @Test
    void everyPublishedJarIsAModuleWithPackagesOfItsOwn() throws Exception {
        List<ModuleDescriptor> modules;
        try (Stream<Path> jars = Files.list(HOME.resolve("lib"))) {
            modules = jars.filter(jar -> jar.getFileName().toString().matches("grapevine-.*(?<!-tests)\\.jar"))
                    .flatMap(jar -> ModuleFinder.of(jar).findAll().stream())
                    .map(ModuleReference::descriptor)
                    .toList();
        }

        assertThat(modules)
                .extracting(ModuleDescriptor::name)
                .containsExactlyInAnyOrder(
                        "dev.grapevine.base",
                        "dev.grapevine.proto",
                        "dev.grapevine.crypto",
                        "dev.grapevine.data",
                        "dev.grapevine.comm",
                        "dev.grapevine.discovery",
                        "dev.grapevine.channel",
                        "dev.grapevine.election",
                        "dev.grapevine.state",
                        "dev.grapevine.transactions",
                        "dev.grapevine.ledger",
                        "dev.grapevine.node",
                        "dev.grapevine.chaincode",
                        "dev.grapevine.docker",
                        "dev.grapevine.s3",
                        "dev.grapevine.replication",
                        "dev.grapevine.gossipservice",
                        "dev.grapevine.migration",
                        "dev.grapevine.services",
                        "dev.grapevine.orderer",
                        "dev.grapevine.devnet",
                        "dev.grapevine.peer");
        assertThat(modules).flatExtracting(ModuleDescriptor::packages).doesNotHaveDuplicates();
    }

    /** Java refuses to start with an option that it does not know. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void startsNodesWithTheLaunchersOptions() throws Exception {
        Files.createDirectories(HOME.resolve("classes.jsa.tried")); // no archive of classes here

        assertThat(output(0, "../config/launch", "--home", HOME.toString(), "node", "start", "--help"))
                .startsWith("Usage: grapevine node start");
    }

    private static String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                ChildJvm.java(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                HOME.resolve("grapevine.jar").toString()));
        command.addAll(List.of(arguments));
        return output(exitCode, command.toArray(String[]::new));
    }

    private static String output(int exitCode, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("exit code after%n%s", said).isEqualTo(exitCode);
        return said;
    }
}
