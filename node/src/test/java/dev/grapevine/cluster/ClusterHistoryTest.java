package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.node.Await;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.proto.extension.VoterRecord;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the history of four processes under faults. The long test runs only with {@code -Dhistory.rounds}.
 *
 * <p>It partitions, pauses and kills the members, renews their certificates and replaces voters' disks. It needs Linux
 * with user namespaces, {@code ip} and {@code nsenter}. Writes are confirmed by {@code heldBy(3)}. A counter must lie
 * between its confirmed and its attempted additions, and writes and leases must work again after each fault. With
 * {@code -Dhistory.earlier=DIR}, the members start on an earlier release's jars in that directory, and are upgraded one
 * by one.
 */
class ClusterHistoryTest {
    private static final int HOSTS = 4;
    private static final Duration FAULT = Duration.ofSeconds(8);

    /** The directory with the jars of an earlier release, from which the members are upgraded before the faults. */
    private static final String EARLIER = System.getProperty("history.earlier", "");

    private final Map<Integer, Process> members = new TreeMap<>();
    private final Random random = new Random(Long.getLong("history.seed", 1));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "held 1 10 30,held 2 20 40",
                "held 2 10 20,held 2 30 40",
                "put lost",
                "removed key",
                "adding,added"
            })
    void theCheckFindsEachViolation(String lines) {
        History history = new History(List.of(lines.split(",", -1)));

        assertThatThrownBy(() -> {
                    history.checkLeases();
                    history.checkData(List.of("0", "key"));
                })
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void theCheckFindsAMemberThatDidNotRunTheEarlierRelease() throws IOException {
        Path jars = Files.createDirectory(folder.resolve("earlier jars"));
        Path earlier = Files.createFile(jars.resolve("cluster.jar"));
        Path current = Files.createFile(folder.resolve("cluster.jar"));

        new History(List.of("started " + earlier.toUri())).checkStartedFrom(jars);
        assertThatThrownBy(() -> new History(List.of("started " + current.toUri())).checkStartedFrom(jars))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    @Tag("system")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    @EnabledIfSystemProperty(named = "history.rounds", matches = "[0-9]+")
    @SuppressWarnings("SystemOut")
    void leasesAreExclusiveAndConfirmedWritesLast() throws Exception {
        System.out.println("The histories are in " + folder);
        try (TestCluster certificates = new TestCluster(folder, "host1", "host2", "host3", "host4");
                HistoryHosts hosts = new HistoryHosts(HOSTS)) {
            for (int host = 1; host <= HOSTS; host++) {
                start(hosts, host, EARLIER);
            }
            awaitProgress();
            if (!EARLIER.isEmpty()) {
                for (int host : members.keySet()) {
                    history(host).checkStartedFrom(Path.of(EARLIER));
                }
                upgrade(hosts);
            }
            for (int round = 0; round < Integer.getInteger("history.rounds"); round++) {
                inject(round, hosts, certificates);
                awaitProgress();
            }
            Files.createFile(folder.resolve("finish"));
            eventually(
                    () -> assertThat(members.keySet().stream().map(this::state).distinct())
                            .hasSize(1));

            History all = new History(members.keySet().stream()
                    .flatMap(host -> history(host).lines().stream())
                    .toList());
            all.checkData(state(1));
            System.out.println("Checked " + all.checkLeases() + " tenures, "
                    + all.all("put").size() + " puts, " + all.all("removed").size() + " removals and "
                    + all.all("added").size() + " additions");
        } finally {
            members.keySet().forEach(this::kill);
        }
    }

    private void upgrade(HistoryHosts hosts) throws Exception {
        for (int host = 1; host <= HOSTS; host++) {
            Process earlier = Objects.requireNonNull(members.get(host));
            earlier.destroy();
            earlier.waitFor();
            start(hosts, host);
            awaitProgress();
            partition(hosts, List.of(1 + random.nextInt(HOSTS)));
            kill(host);
            start(hosts, host);
            awaitProgress();
        }
    }

    private void inject(int round, HistoryHosts hosts, TestCluster certificates) throws Exception {
        int victim = 1 + random.nextInt(HistoryMember.VOTERS.size());
        switch (round % 6) {
            case 0 -> partition(hosts, List.of(victim));
            case 1 -> partition(hosts, List.of(victim, HOSTS));
            case 2 -> {
                long pid = Objects.requireNonNull(members.get(victim)).pid();
                hosts.run(victim, "kill -STOP " + pid);
                Await.pause(FAULT);
                hosts.run(victim, "kill -CONT " + pid);
            }
            case 3 -> {
                kill(victim);
                certificates.renew("host" + victim);
                start(hosts, victim);
            }
            case 4 -> {
                members.keySet().forEach(this::kill);
                for (int host = 1; host <= HOSTS; host++) {
                    start(hosts, host);
                }
            }
            default -> {
                kill(victim);
                Path storage = folder.resolve("storage" + victim);
                Files.move(storage, folder.resolve("lost" + round));
                start(hosts, victim);
                eventually(() -> assertThat(
                                new FileDataStorage(storage).loadVotes().getRecordsList())
                        .anyMatch(VoterRecord::getRecovered));
            }
        }
    }

    private static void partition(HistoryHosts hosts, List<Integer> side) throws Exception {
        for (int host : side) {
            hosts.move(host, 1);
        }
        Await.pause(FAULT);
        for (int host : side) {
            hosts.move(host, 0);
        }
    }

    private void start(HistoryHosts hosts, int host) throws IOException {
        start(hosts, host, "");
    }

    private void start(HistoryHosts hosts, int host, String jars) throws IOException {
        String classPath = (jars.isEmpty() ? "" : jars + "/*" + File.pathSeparator) + ChildJvm.classPath();
        List<String> command = new ArrayList<>(hosts.enter(host));
        command.addAll(
                List.of(ChildJvm.java(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-cp", classPath));
        command.addAll(List.of(HistoryMember.class.getName(), folder.toString(), String.valueOf(host)));
        members.put(
                host,
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                folder.resolve("history" + host).toFile()))
                        .redirectError(ProcessBuilder.Redirect.appendTo(
                                folder.resolve("errors" + host).toFile()))
                        .start());
    }

    private void kill(int host) {
        Objects.requireNonNull(members.get(host)).destroyForcibly().onExit().join();
    }

    /** Waits until every member has had a write confirmed, and the lease has been held again. */
    private void awaitProgress() {
        long held = holds();
        for (int host : members.keySet()) {
            int before = history(host).all("added").size();
            Await.until(
                    "a confirmed write of host " + host,
                    () -> history(host).all("added").size() > before);
        }
        Await.until("a holder of the lease", () -> holds() > held);
    }

    private long holds() {
        return members.keySet().stream()
                .mapToLong(host -> history(host).all("held").size())
                .sum();
    }

    private List<String> state(int host) {
        List<List<String>> states = history(host).all("state");
        assertThat(states).isNotEmpty();
        return states.get(states.size() - 1);
    }

    private History history(int host) {
        try {
            String text = Files.readString(folder.resolve("history" + host));
            return new History(
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
