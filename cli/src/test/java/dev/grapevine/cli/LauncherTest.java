package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that starts Java, as it is in an unpacked archive; in Java's place is one that tells how it was called. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class LauncherTest {
    private static final String CDS_FILES =
            "for each; do case $each in *AOTConfiguration=* | *AOTCache=*) touch \"${each#*=}\";; esac; done";

    @TempDir
    Path folder;

    @Test
    void findsItsFilesBehindALinkAndReadsUtf8WithoutALocaleAndHonoursTmpdir() throws Exception {
        Path home = install("echo \"$LC_ALL $*\"");
        Path link = Files.createSymbolicLink(folder.resolve("grapevine"), Path.of("opt/grapevine"));

        ProcessBuilder call = new ProcessBuilder("bash", link.toString(), "peers");
        call.environment().keySet().removeIf(name -> name.equals("LANG") || name.startsWith("LC_"));
        call.environment().put("TMPDIR", "/var/my tmp");

        assertThat(output(call))
                .startsWith("C.UTF-8 ")
                .contains("-Djava.io.tmpdir=/var/my tmp ", "-Djna.tmpdir=/var/my tmp ")
                .endsWith("-jar " + home.toRealPath().resolve("grapevine.jar") + " peers\n");
    }

    @Test
    void refusesAnOldJavaBeforeItStartsAnything() throws Exception {
        Path home = install("echo started");
        Files.writeString(home.resolve("runtime/release"), "IMPLEMENTOR=\"Debian\"\nJAVA_VERSION=\"17.0.15\"\n");
        Files.delete(home.resolve("classes.jsa.tried"));

        assertThat(output(new ProcessBuilder("bash", home.resolve("grapevine").toString(), "peers")))
                .startsWith("grapevine: Java 17 is too old")
                .contains("Java 25", "JAVA_HOME")
                .doesNotContain("started");
        assertThat(home.resolve("classes.jsa.tried")).doesNotExist();
    }

    /** The real JVM says which collector it has taken. It is told that the machine is too small for a choice of its own. */
    @ParameterizedTest
    @CsvSource({
        "16, -XX:MaxRAM=2g, Serial",
        "16, -XX:MaxRAM=4g, G1",
        "16, -XX:MaxRAM=2g -XX:MaxRAMPercentage=50.0, G1",
        "16, -Xmx4g -Xmx256m, Serial",
        "3, -Xmx4g, Serial",
        "16, -Xmx4g @/dev/null, Serial",
        "4, -Xmx1024M -Xmn256m, G1",
        "16, -Xmx4g -XX:+UseSerialGC, Serial",
        "16, -Xmx4g -XX:-UseSerialGC -XX:+UseParallelGC, Parallel",
        "1, -Xmx256m -XX:+UseParallelGC, Parallel"
    })
    void theCollectorFollowsTheCoresAndTheHeapUnlessTheOperatorNamesOne(int cores, String options, String collector)
            throws Exception {
        assertThat(collectorOf("node", "-XX:ActiveProcessorCount=" + cores + " " + options))
                .contains("Using " + collector);
    }

    @ParameterizedTest
    @CsvSource({"doctor, Parallel", "dev, G1", "simulate, Serial"})
    void everyCommandTakesTheCollectorThatTheOperatorNames(String command, String collector) throws Exception {
        assertThat(collectorOf(command, "-XX:+Use" + collector + "GC")).contains("Using " + collector);
    }

    @ParameterizedTest
    @CsvSource({"-Xmx1g, 2", "-Xmx256m, 3", "-Xmx1g -XX:NewRatio=5, 5"})
    void onlyALargeHeapGivesAThirdToTheYoungGeneration(String options, int ratio) throws Exception {
        assertThat(collectorOf("node", "-XX:ActiveProcessorCount=2 -XX:+PrintFlagsFinal " + options))
                .containsPattern(" NewRatio += " + ratio + " ");
    }

    /** The script cannot see the limit of a systemd unit, which is given to Java here. */
    @Test
    void theFirstHeapHasRoomForTheCdsArchiveUnderAnyMemoryLimit() throws Exception {
        Path limit = Files.writeString(folder.resolve("limit"), "-XX:MaxRAM=256m");

        assertThat(collectorOf("version", "@" + limit + " -XX:+PrintFlagsFinal"))
                .containsPattern(" InitialHeapSize += " + (24 << 20) + " ");
    }

    @ParameterizedTest
    @CsvSource({"show, 4", "get, 1"})
    void onlyAnExportGetsTheOptimisingCompiler(String command, int level) throws Exception {
        Path home = install("exec '" + ChildJvm.java() + "' \"${@:1:$#-4}\" -XX:+PrintFlagsFinal -version");

        assertThat(output(new ProcessBuilder("bash", home.resolve("grapevine").toString(), "ledger", command)))
                .containsPattern(" TieredStopAtLevel += " + level + " ");
    }

    @Test
    void theOperatorMayChooseASmallerFirstHeap() throws Exception {
        Path home = install("exec '" + ChildJvm.java() + "' \"${@:1:$#-3}\" -version");
        ProcessBuilder call =
                new ProcessBuilder("bash", home.resolve("grapevine").toString(), "version");
        call.environment().put("JAVA_TOOL_OPTIONS", "-Xms16m");

        assertThat(output(call)).contains("Runtime Environment");
    }

    private String collectorOf(String command, String options) throws IOException {
        // The last four arguments are the jar and the command.
        Path home = install("exec '" + ChildJvm.java() + "' \"${@:1:$#-4}\" -version");
        ProcessBuilder call =
                new ProcessBuilder("bash", home.resolve("grapevine").toString(), command, "--help");
        call.environment().put("GRAPEVINE_JAVA_OPTS", options + " -XX:+NeverActAsServerClassMachine -Xlog:gc");
        return output(call);
    }

    @Test
    void anAttemptAtTheCdsArchiveIsRepeatedIfItWasKilledAndNotIfItHasFailed() throws Exception {
        Path attempts = folder.resolve("attempts");
        Path home = install("[[ $* != *Rehearsal* ]] || { echo attempt >>'" + attempts + "'; exit 1; }");
        Path maker = home.resolve("classes.jsa.tried/pid");
        Process killed = new ProcessBuilder("true").start();
        killed.waitFor();
        Files.writeString(maker, Long.toString(killed.pid()));
        ProcessBuilder call =
                new ProcessBuilder("bash", home.resolve("grapevine").toString(), "version");

        output(call);
        Await.until("the attempt has failed", () -> Files.exists(attempts) && !Files.exists(maker));
        FileTime marked = Files.getLastModifiedTime(maker.getParent());
        output(call);

        assertThat(Files.getLastModifiedTime(maker.getParent())).isEqualTo(marked);
        assertThat(attempts).hasContent("attempt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "TERM"})
    void anAttemptAtTheCdsArchiveIsRepeatedIfOnlyItsJvmWasKilled(String signal) throws Exception {
        Path home = install("kill -" + signal + " $$");
        Path maker = Files.writeString(
                home.resolve("classes.jsa.tried/pid"),
                Long.toString(ProcessHandle.current().pid()));

        Process attempt = new ProcessBuilder("bash", home.resolve("grapevine").toString(), "--make-cds-archive")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(attempt.waitFor()).isGreaterThan(128);
        assertThat(maker).as("the marker of an attempt that is to be repeated").exists();
    }

    @Test
    void everyUserCanReadTheCdsArchiveWhateverTheUmask() throws Exception {
        Path home = install(CDS_FILES);

        String said = output(new ProcessBuilder("bash", "-c", "umask 077; bash grapevine --make-cds-archive")
                .directory(home.toFile()));

        assertThat(Files.getPosixFilePermissions(home.resolve("classes.jsa")))
                .as(said)
                .contains(PosixFilePermission.OTHERS_READ);
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "1, noise"})
    void makingTheCdsArchivePrintsItsLogOnlyIfItFails(int status, String printed) throws Exception {
        Path home = install(CDS_FILES + "; echo noise; exit " + status);

        assertThat(output(new ProcessBuilder("bash", "grapevine", "--make-cds-archive").directory(home.toFile())))
                .isEqualToIgnoringNewLines(printed);
    }

    /** Java refuses to create an AOT cache beside -Xshare, or with other heap options than those of the rehearsal. */
    @Test
    void theOperatorsOptionsDoNotReachTheMakingOfTheCdsArchive() throws Exception {
        Path home = install("[ -z \"${JAVA_TOOL_OPTIONS:-}\" ] || exit 1; " + CDS_FILES);
        ProcessBuilder call = new ProcessBuilder("bash", "grapevine", "--make-cds-archive").directory(home.toFile());
        call.environment().put("JAVA_TOOL_OPTIONS", "-Xshare:on");

        assertThat(output(call)).isEmpty();
        assertThat(home.resolve("classes.jsa")).exists();
    }

    /** The real JVM starts in silence whatever the operator says about CDS, although the archive is damaged. */
    @ParameterizedTest
    @CsvSource({
        "node start, '', true",
        "peer node start, '', true",
        "node rebuild-dbs, '', false",
        "channel list, '', false",
        "node start, -XX:TieredStopAtLevel=1, false",
        "node start, -Xshare:off, false",
        "node start, -XX:SharedArchiveFile=none, false",
        "node start, @/dev/null, false",
        "node start, @/dev/null -XX:AOTMode=auto, true"
    })
    void onlyARunningPeerUsesTheProfilesOfTheCdsArchive(String command, String options, boolean profiles)
            throws Exception {
        Path home = install("words=(); for each; do [ \"$each\" != -jar ] || break; words+=(\"$each\"); done; exec '"
                + ChildJvm.java() + "' \"${words[@]}\" -XX:+PrintCommandLineFlags -version");
        Files.writeString(home.resolve("classes.jsa"), "damaged");
        ProcessBuilder call = new ProcessBuilder("bash", "-c", "bash grapevine " + command).directory(home.toFile());
        call.environment().put("GRAPEVINE_JAVA_OPTS", options);

        assertThat(output(call))
                .contains("Runtime Environment", profiles ? "-XX:+AOTReplayTraining" : "-XX:-AOTReplayTraining")
                .doesNotContain("[error]", "[warning]");
    }

    /** Unpacks an archive whose Java is this shell command. */
    private Path install(String command) throws IOException {
        Path home = folder.resolve("opt");
        Files.createDirectories(home.resolve("classes.jsa.tried"));
        Path java = home.resolve("runtime/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, "#!/usr/bin/env bash\n" + command + "\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.copy(Path.of("../config/launch"), home.resolve("grapevine"));
        Files.copy(Path.of("../config/node.options"), home.resolve("node.options"));
        return home;
    }

    private static String output(ProcessBuilder call) throws IOException {
        return new String(
                call.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
