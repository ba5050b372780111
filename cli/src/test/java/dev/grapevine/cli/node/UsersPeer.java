package dev.grapevine.cli.node;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.NodeResources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A stopped peer that has replaced a Go peer, with one backup in {@code vault}. Both directories belong to an unprivileged user. As under
 * systemd, they lie in a directory that only root may enter, and only root may read the keys.
 */
record UsersPeer(Path directory, ReadableClassPath classPath) {
    static final int USER = 12345;

    static UsersPeer create(Path directory, ReadableClassPath classPath) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        RecordedPeer recorded = RecordedPeer.unpack(directory);
        Files.setPosixFilePermissions(recorded.coreYaml(), PosixFilePermissions.fromString("rw-r--r--"));
        try (NodeResources resources = NodeResources.create(1, 2)) {
            recorded.start(resources).close();
        }
        CommandRun backup = CommandRun.of("ledger", "backup", "--stopped", "--config=" + recorded.coreYaml());
        assertThat(backup.exitCode()).as(backup.err()).isZero();
        UsersPeer peer = new UsersPeer(directory, classPath);
        give(peer.data(), USER);
        give(peer.vault(), USER);
        return peer;
    }

    static boolean mayMount() throws InterruptedException {
        try {
            return new ProcessBuilder("unshare", "--mount", "true").start().waitFor() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    /** Returns each offline command, in an order in which all succeed. A first word {@code peer} stands for {@code bin/peer}. */
    static List<String> commands() {
        return List.of(
                "ledger backup --stopped",
                "ledger backup list vault",
                "ledger backup verify vault",
                "ledger repair --stopped",
                "ledger hand-back",
                "doctor --takeover",
                "shadow --once --keep-free=0 --read-rate=0 --dir=shadow --peer-dir=data --msp-id=Org1MSP",
                "ledger conflicts -c lab --shadow=shadow",
                "peer node pause -c lab",
                "peer node resume -c lab",
                "peer node rollback -c lab -b 5",
                "peer node rebuild-dbs",
                "peer node reset",
                "peer node unjoin -c lab",
                "ledger backup restore vault --output=data",
                "ledger backup delete vault -n 1");
    }

    Path data() {
        return directory.resolve("data");
    }

    Path vault() {
        return directory.resolve("vault");
    }

    /** Runs a command in a process of root, because the command changes the user of its process. */
    ChildJvm.Result run(String command) throws IOException, InterruptedException {
        return run(List.of(), Grapevine.class, Map.of(), command.split(" ", -1));
    }

    /** @param wrapper a command that runs its further arguments */
    ChildJvm.Result run(List<String> wrapper, Class<?> main, Map<String, String> variables, String... arguments)
            throws IOException, InterruptedException {
        Path temporary = Files.createDirectories(directory.resolve("tmp"));
        Files.setAttribute(temporary, "unix:mode", 01777);
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.of(wrapper, classPath.command(main, temporary), List.of(arguments))
                                .flatMap(List::stream)
                                .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new ChildJvm.Result(process.waitFor(), output);
        } finally {
            process.destroyForcibly();
        }
    }

    static int owner(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS);
    }

    static void give(Path top, int user) throws IOException {
        for (Path path : tree(top)) {
            Files.setAttribute(path, "unix:uid", user, NOFOLLOW_LINKS);
        }
    }

    static List<Path> tree(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.toList();
        }
    }
}
