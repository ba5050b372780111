package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.Grapevine;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The unprivileged user as whom the subject runs in some steps. Only root can act as that user. */
final class ServiceUser {
    private static final int ID = 12345;
    private static final List<String> SWITCH = List.of("setpriv", "--reuid=" + ID, "--regid=" + ID, "--clear-groups");

    private final List<String> classPath = new ArrayList<>();

    /** Copies the class path, which may be in root's home directory. */
    private ServiceUser(Path copies) throws IOException {
        Files.createDirectories(copies);
        for (String entry : ChildJvm.classPath().split(File.pathSeparator, -1)) {
            if (!entry.isEmpty() && Files.exists(Path.of(entry))) {
                String copy = copies.resolve(
                                classPath.size() + "-" + Path.of(entry).getFileName())
                        .toString();
                run("cp", "-RL", entry, copy);
                classPath.add(copy);
            }
        }
        run("chmod", "-R", "a+rX", copies.toString());
    }

    /** Opens a directory to the user. The result is empty unless the user can then reach it and the JDK. */
    static Optional<ServiceUser> in(Path directory) throws IOException {
        boolean isPossible = succeeds(asUser("test", "-x", ChildJvm.java()))
                && succeeds(List.of("chmod", "-R", "a+rX", directory.toString()))
                && succeeds(asUser("test", "-r", directory.toString()));
        return isPossible ? Optional.of(new ServiceUser(directory.resolve("classes"))) : Optional.empty();
    }

    List<String> peerCommand(Path temporary) {
        return joined(SWITCH, command(temporary), List.of("peer", "node", "start"));
    }

    /** Returns a command of root with a strict umask. The command becomes the user, so it needs the copy of the class path too. */
    List<String> rootCommand(Path temporary, List<String> words) {
        return joined(List.of("sh", "-c", "umask 077 && exec \"$@\"", "sh"), command(temporary), words);
    }

    private List<String> command(Path temporary) {
        return List.of(
                ChildJvm.java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xmx512m",
                "-Dgrapevine.signatures=bouncycastle",
                "-Djava.io.tmpdir=" + temporary,
                "-Djna.tmpdir=" + temporary,
                "-cp",
                String.join(File.pathSeparator, classPath),
                Grapevine.class.getName());
    }

    private static List<String> joined(List<String> wrapper, List<String> command, List<String> words) {
        return Stream.of(wrapper, command, words).flatMap(List::stream).toList();
    }

    static void give(Path tree) {
        run("chown", "-R", ID + ":" + ID, tree.toString());
    }

    static void takeBack(Path tree) {
        run("chown", "-R", "0:0", tree.toString());
    }

    /** Lets the user read a tree, and enter the directories from {@code top} down to it. */
    static void share(Path tree, Path top) {
        run("chmod", "-R", "a+rX", tree.toString());
        for (Path above = tree; above != null && above.startsWith(top); above = above.getParent()) {
            run("chmod", "a+X", above.toString());
        }
    }

    static void lockOut(Path path) {
        run("chown", "0:0", path.toString());
        run("chmod", "go=", path.toString());
    }

    private static List<String> asUser(String... command) {
        return Stream.concat(SWITCH.stream(), Stream.of(command)).toList();
    }

    private static void run(String... command) {
        assertThat(succeeds(List.of(command))).as(String.join(" ", command)).isTrue();
    }

    private static boolean succeeds(List<String> command) {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.DISCARD)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException missing) {
            return false;
        }
    }
}
