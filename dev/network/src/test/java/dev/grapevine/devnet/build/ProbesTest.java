package dev.grapevine.devnet.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.grapevine.base.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs programs that print the time in every way of their language. The tests of Node.js and Go are skipped without those tools. */
@Tag("system")
@Tag("full")
class ProbesTest {
    @TempDir
    Path sources;

    @TempDir
    Path outputs;

    /** Prints the time in milliseconds. */
    public static final class Clocks {
        private Clocks() {}

        @SuppressWarnings("JavaUtilDate")
        public static void main(String[] arguments) {
            LongSupplier reference = System::currentTimeMillis;
            LongStream.of(
                            System.currentTimeMillis(),
                            reference.getAsLong(),
                            Instant.now().toEpochMilli(),
                            Clock.systemUTC().millis(),
                            new Date().getTime(),
                            Calendar.getInstance().getTimeInMillis(),
                            new GregorianCalendar().getTimeInMillis())
                    .forEach(System.out::println);
        }
    }

    @Test
    void everyClockOfJavaIsSetBack() throws Exception {
        assertSetBack(
                7,
                Optional.empty(),
                JavaToolchain.command(ChildJvm.java(), ChildJvm.classPath(), Clocks.class.getName()));
    }

    @Test
    void everyClockOfNodeIsSetBackAndOtherDatesStay() throws Exception {
        require("node", "--version");
        Files.writeString(sources.resolve("main.js"), """
                const assert = require('assert');
                class Day extends Date {}
                assert(new Date(5).getTime() === 5 && new Date().constructor === Date && new Day() instanceof Day);
                console.log([Date.now(), +new Date(), +new Day(), Date.parse(Date())].join('\\n'));
                """);

        assertSetBack(4, Optional.of(new NodeToolchain(sources)), List.of("node", "main.js"));
    }

    @Test
    void aNodeContractNamesTheModulesThatAPeerWouldLack() throws Exception {
        require("node", "--version");
        Path contract = sources.resolve("contract");
        Map<String, String> files = Map.of(
                "package.json", "{\"dependencies\": {\"direct\": \"1\"}}",
                "index.js", "['direct', 'indirect', 'tool', '../shared'].forEach(name => require(name))",
                "../shared.js", "",
                "node_modules/direct/index.js", "",
                "node_modules/indirect/index.js", "",
                "node_modules/tool/index.js", "",
                "node_modules/fabric-shim/cli.js", "require(process.cwd())",
                "node_modules/.package-lock.json", """
                        {"packages": {"node_modules/indirect": {}, "node_modules/tool": {"dev": true}}}""");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = contract.resolve(file.getKey()).normalize();
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        Files.setLastModifiedTime(contract.resolve("package.json"), FileTime.fromMillis(1));
        List<String> command = new NodeToolchain(contract).build(new Workspace(contract, sources, line -> {}), false);

        Process node = new ProcessBuilder(command).directory(contract.toFile()).start();

        assertThat(node.errorReader(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "warning: the contract loads tool, which a peer does not install; add it to dependencies",
                        "warning: the contract loads "
                                + sources.resolve("shared.js").toRealPath() + ", which is not in the package");
    }

    @Test
    void aStartScriptOfNpmGetsTheClockToo() throws Exception {
        require("npm", "--version");
        Files.writeString(sources.resolve("main.js"), "console.log(`${Date.now()}`)");
        Files.writeString(sources.resolve(".npmrc"), "update-notifier=false");
        Files.writeString(sources.resolve("package.json"), "{\"scripts\": {\"start\": \"node main.js\"}}");

        assertSetBack(1, Optional.of(new NodeToolchain(sources)), List.of("npm", "start", "--silent", "--"));
    }

    @Test
    void everyClockOfGoIsSetBack() throws Exception {
        require("go", "version");
        Files.writeString(sources.resolve("go.mod"), "module clocks\n");
        Files.writeString(sources.resolve("main.go"), """
                package main
                import "time"
                var clock = time.Now
                func main() {
                    if time.Now().After(time.Unix(0, 0)) { println(clock().UnixMilli()) }
                    println(time.Since(time.Unix(0, 0)).Milliseconds())
                    println(-time.Until(time.Unix(0, 0)).Milliseconds())
                }
                """);

        assertSetBack(3, Optional.of(new GoToolchain()), List.of());
    }

    @Test
    void aGoContractThatOnlyMentionsTheClockHasNoProbe() throws IOException {
        String source = """
                // time.Now()
                /* time.Now() */
                var texts = []any{'"', "time.Now()", "\\" time.Now()", `time.Now()`, s.time.Now(), mytime.Now()}
                """;
        Files.writeString(sources.resolve("main.go"), source);

        assertThat(GoProbe.withClockSetBack(source)).isEqualTo(source);
        assertThat(GoProbe.build(new Workspace(sources, outputs, line -> {}))).isEmpty();
    }

    private void assertSetBack(int clocks, Optional<Toolchain> toolchain, List<String> command) throws Exception {
        Workspace workspace = new Workspace(sources, Files.createDirectory(outputs.resolve("with space")), line -> {});
        Instant earliest = Instant.now().minus(Probes.CLOCK_LAG).minusSeconds(1);
        String output = run(Probes.command(toolchain, workspace, command).orElseThrow());
        Instant latest = Instant.now().minus(Probes.CLOCK_LAG).plusSeconds(1);

        assertThat(output.lines().filter(line -> line.matches("\\d+")))
                .as("the times in %s", output)
                .hasSize(clocks)
                .allSatisfy(line ->
                        assertThat(Instant.ofEpochMilli(Long.parseLong(line))).isBetween(earliest, latest));
    }

    private void require(String... command) throws InterruptedException {
        try {
            run(List.of(command));
        } catch (IOException missing) {
            abort(command[0] + " is not installed");
        }
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(sources.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
