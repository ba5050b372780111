package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cluster.TestCluster;
import dev.grapevine.node.TestMembers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three members, each a process of its own, of which the one is killed that runs a job. */
@Timeout(120)
@Tag("system")
class JobSchedulerTest {
    private final BlockingQueue<String> printed = new LinkedBlockingQueue<>();
    private final List<Process> members = new ArrayList<>();

    /** Starts a member, which is named by its number in what it prints. */
    private void start(Path identity, List<String> all) throws IOException {
        int number = members.size();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                JobScheduler.class.getName(),
                identity.toString()));
        command.addAll(all);
        Process member = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        members.add(member);
        Thread reader = new Thread(() -> read(member, number));
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Process member, int number) {
        try (BufferedReader lines = member.inputReader()) {
            lines.lines().forEach(line -> printed.add(number + " " + line));
        } catch (IOException | java.io.UncheckedIOException e) {
            printed.add(number + " is dead");
        }
    }

    private String next(String wanted) throws InterruptedException {
        String line = printed.take();
        while (!line.endsWith(wanted)) {
            line = printed.take();
        }
        return line;
    }

    private void type(int member, String job) {
        PrintWriter keyboard = new PrintWriter(members.get(member).outputWriter(), true);
        keyboard.println(job);
    }

    @Test
    void aClusterNeedsNeitherRocksDbNorChannels() {
        assertThat(List.of("org.rocksdb.RocksDB", "dev.grapevine.channel.GossipChannel"))
                .allSatisfy(type ->
                        assertThatThrownBy(() -> Class.forName(type)).isInstanceOf(ClassNotFoundException.class));
    }

    @Test
    @Tag("full")
    void aJobGoesToAnotherMemberWhenItsOwnIsKilled(@TempDir Path folder) throws Exception {
        try (TestCluster certificates = new TestCluster(folder, "a", "b", "c")) {
            List<String> all = List.of(
                    "a=" + TestMembers.freeAddress(),
                    "b=" + TestMembers.freeAddress(),
                    "c=" + TestMembers.freeAddress());
            for (String name : List.of("a", "b", "c")) {
                start(certificates.identity(name), all);
            }
            type(0, "1000");
            next("end 1000");

            // A job that only its writer has would die with that member, so two members write it.
            type(1, "2000000");
            type(2, "2000000");
            int killed = Integer.parseInt(next("begin 2000000").substring(0, 1));
            members.get(killed).destroyForcibly();

            assertThat(next("begin 2000000")).doesNotStartWith("" + killed);
            assertThat(next("end 2000000")).doesNotStartWith("" + killed);
        } finally {
            members.forEach(Process::destroyForcibly);
        }
    }
}
