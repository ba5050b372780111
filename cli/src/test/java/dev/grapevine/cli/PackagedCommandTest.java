package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The command as it is shipped: a jar and the libraries beside it. Maven runs this once they are there. */
@Timeout(120)
class PackagedCommandTest {
    private static final Path JAR = Path.of("target", "grapevine.jar");

    @BeforeEach
    void isPackaged() {
        assumeThat(JAR).exists();
    }

    @Test
    void simulatesWithAllThatTheSimulatorStandsOn() throws Exception {
        assertThat(run("simulate", "--peers", "2", "--duration", "1s")).contains("2 ordered", "trace");
    }

    @Test
    void knowsTheBenchmarks() throws Exception {
        assertThat(run("bench", "none")).contains("no scenario is called 'none'", "failure-blackhole");
    }

    /** Names and packages are there for good once a program with modules relies on them. */
    @Test
    void everyPublishedJarIsAModuleWithPackagesOfItsOwn() throws Exception {
        List<ModuleDescriptor> modules;
        try (Stream<Path> jars = Files.list(Path.of("target", "lib"))) {
            modules = jars.filter(jar -> jar.getFileName().toString().matches("grapevine-.*(?<!-tests)\\.jar"))
                    .flatMap(jar -> ModuleFinder.of(jar).findAll().stream())
                    .map(ModuleReference::descriptor)
                    .toList();
        }

        assertThat(modules)
                .extracting(ModuleDescriptor::name)
                .containsExactlyInAnyOrder(
                        "dev.grapevine.proto",
                        "dev.grapevine.crypto",
                        "dev.grapevine.data",
                        "dev.grapevine.comm",
                        "dev.grapevine.discovery",
                        "dev.grapevine.gossip",
                        "dev.grapevine.channel",
                        "dev.grapevine.election",
                        "dev.grapevine.state",
                        "dev.grapevine.ledger",
                        "dev.grapevine.node",
                        "dev.grapevine.privdata",
                        "dev.grapevine.chaincode",
                        "dev.grapevine.replication",
                        "dev.grapevine.services",
                        "dev.grapevine.orderer",
                        "dev.grapevine.peer",
                        "dev.grapevine.simulation");
        assertThat(modules).flatExtracting(ModuleDescriptor::packages).doesNotHaveDuplicates();
    }

    /** Java refuses to start with an option that it does not know. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void startsNodesWithTheLaunchersOptions() throws Exception {
        Files.createDirectories(Path.of("target", "classes.jsa.tried")); // no archive of classes here

        assertThat(said("../config/launch", "--home", "target", "node", "start", "--help"))
                .startsWith("Usage: grapevine node start");
    }

    private static String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                JAR.toString()));
        command.addAll(List.of(arguments));
        return said(command.toArray(String[]::new));
    }

    private static String said(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
