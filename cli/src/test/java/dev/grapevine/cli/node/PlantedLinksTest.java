package dev.grapevine.cli.node;

import static dev.grapevine.cli.node.UsersPeer.USER;
import static dev.grapevine.cli.node.UsersPeer.give;
import static dev.grapevine.cli.node.UsersPeer.tree;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.user.PeerUser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The peer's user replaces one entry after another with a link to something of root, and root runs each offline command. A target is a copy of
 * the entry if there is one, so that the command has no other reason to stop. Its access time shows whether it was read.
 */
@Tag("system")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class PlantedLinksTest {
    private static final List<String> DIRECTORIES = List.of("data", "vault", "shadow");

    /** The names that the prepared directories lack, because they exist only at times. A slash ends a directory. */
    private static final List<String> OCCASIONAL =
            Stream.of("""
        data/backups/ data/before-restore~1/ data/externalbuilder/ data/snapshots/ data/spool/ data/setup-channels/
        data/setup-unjoined/ data/setup-snapshots/ data/setup-new data/setup-package data/restored data/restored.new
        data/renewal data/peers data/data-00 data/lease-votes data/format.new data/backup-id.new data/msp-id.new
        data/ledgers/+paused/ data/ledgers/+paused/lab data/ledgers/+resumed/lab data/ledgers/+unjoined/lab
        data/ledgers/_+restore/ data/ledgers/lab~1/ data/ledgers/lab/verified data/ledgers/lab/damaged
        data/ledgers/lab/repair/ data/ledgers/lab/repaired/ data/ledgers/lab/replaced-1/ data/ledgers/lab/snapshots/
        data/ledgers/lab/go-height-at-rollback data/ledgers/lab/disagreements data/ledgers/lab/left
        data/ledgers/lab/chain/CURRENT data/ledgers/lab/chain/LOCK data/ledgersData/fileLock/LOCK
        vault/2.manifest.new shadow/report.txt.new""".split("\\s+", -1)).toList();

    @Test
    void noCommandReadsOrChangesWhatALinkLeadsTo(@TempDir Path directory) throws Exception {
        assumeTrue(UsersPeer.mayMount(), "only root with CAP_SYS_ADMIN can open a way through a closed directory");
        Path home = Files.createDirectory(directory.resolve("home"));
        UsersPeer peer = UsersPeer.create(home, ReadableClassPath.copyInto(directory));
        String shadow = UsersPeer.commands().stream()
                .filter(line -> line.startsWith("shadow"))
                .findFirst()
                .orElseThrow();
        assertThat(peer.run(shadow).exitCode()).isZero();
        // The user can walk up to each target, so only the target's own permissions protect it.
        for (Path open : List.of(directory, home)) {
            Files.setAttribute(open, "unix:mode", 0755);
        }
        Path clean = Files.createDirectory(home.resolve("tmp/clean"));
        for (String name : DIRECTORIES) {
            copy(home.resolve(name), clean.resolve(name));
        }
        give(clean, USER);
        Path targets = Files.createDirectory(home.resolve("tmp/targets"));
        SortedSet<String> names = makeTargets(clean, targets);
        Files.write(home.resolve("tmp/names"), names);
        List<Path> secrets =
                tree(targets).stream().filter(path -> !path.equals(targets)).toList();
        Map<Path, Object> before = forgetAccesses(secrets);

        for (String command : UsersPeer.commands()) {
            ChildJvm.Result run = peer.run(List.of(), EveryLink.class, Map.of(), command.split(" ", -1));

            assertThat(run.output()).as(command).containsPattern("tried [1-9]\\d* links\n$");
            assertThat(attributes(secrets)).as(command).containsAllEntriesOf(before);
        }
        Path probe = secrets.stream()
                .filter(Files::isRegularFile)
                .filter(path -> path.toFile().length() > 0)
                .findFirst()
                .orElseThrow();
        assertThat(Files.readAllBytes(probe)).isNotEmpty();
        assumeTrue(!attributes(secrets).equals(before), "this file system does not record reads");
    }

    private static List<String> directoriesOf(String command) {
        if (command.contains("shadow")) {
            return command.contains("data") ? List.of("shadow", "data") : List.of("shadow");
        }
        if (command.contains("backup")) {
            return command.contains("stopped") || command.contains("data")
                    ? List.of("vault", "data")
                    : List.of("vault");
        }
        return List.of("data");
    }

    /** Creates a target for each name, and returns the names. A target is named after its position among them. */
    private static SortedSet<String> makeTargets(Path clean, Path targets) throws IOException {
        SortedSet<String> names = new TreeSet<>(OCCASIONAL);
        for (Path path : tree(clean)) {
            Path name = clean.relativize(path);
            int depth = name.startsWith("data/ledgers/lab")
                    ? 4
                    : name.startsWith("data/ledgers") || name.startsWith("data/lifecycle") ? 3 : 2;
            if (name.getNameCount() > 1 && name.getNameCount() <= depth) {
                names.add(name + (Files.isDirectory(path) ? "/" : ""));
            }
        }
        int position = 0;
        for (String name : names) {
            Path target = targets.resolve(String.valueOf(position++));
            if (Files.exists(clean.resolve(name))) {
                copy(clean.resolve(name), target);
            } else if (name.endsWith("/")) {
                Files.writeString(
                        Files.createDirectories(target.resolve("temp")).resolve("secret"), "only for root");
            } else {
                Files.writeString(target, "only for root");
            }
            give(target, 0);
            Files.setAttribute(target, "unix:mode", Files.isDirectory(target) ? 0700 : 0600);
        }
        return names;
    }

    /** Linux records a read if the last one is older than a day. */
    private static Map<Path, Object> forgetAccesses(List<Path> paths) throws IOException {
        for (Path path : paths) {
            Files.getFileAttributeView(path, BasicFileAttributeView.class).setTimes(null, FileTime.fromMillis(0), null);
        }
        return attributes(paths);
    }

    private static Map<Path, Object> attributes(List<Path> paths) throws IOException {
        Map<Path, Object> found = new TreeMap<>();
        for (Path path : paths) {
            if (Files.exists(path)) {
                found.put(path, Files.readAttributes(path, "unix:uid,mode,size,ctime,lastAccessTime"));
            }
        }
        return found;
    }

    private static void copy(Path source, Path target) throws IOException {
        for (Path path : tree(source)) {
            Path copy = target.resolve(source.relativize(path).toString());
            if (!Files.isDirectory(copy, NOFOLLOW_LINKS)) {
                Files.copy(path, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /**
     * Runs one command once for each link, all in one process. A command that fails to change its user leaves that process root's for the
     * next link.
     */
    static final class EveryLink {
        private EveryLink() {}

        public static void main(String[] arguments) throws IOException {
            List<String> words = List.of(arguments);
            List<String> names = Files.readAllLines(Path.of("tmp/names"));
            PrintWriter silence = new PrintWriter(Writer.nullWriter());
            List<String> directories = directoriesOf(String.join(" ", words));
            int tried = 0;
            PeerUser.allowChange();
            for (int i = 0; i < names.size(); i++) {
                Path link = Path.of(names.get(i));
                if (directories.stream().noneMatch(link::startsWith)) {
                    continue;
                }
                reset(directories);
                plant(link, Path.of("tmp/targets/" + i).toAbsolutePath());
                tried++;
                int unused = words.get(0).equals("peer")
                        ? PeerProgram.execute(words.subList(1, words.size()), silence, silence)
                        : Grapevine.run(silence, words);
            }
            System.out.println("tried " + tried + " links");
            Runtime.getRuntime().halt(0);
        }

        private static void reset(List<String> directories) throws IOException {
            for (String name : directories) {
                for (Path entry : FileLookup.entries(Path.of(name))) {
                    PrivateFiles.deleteTree(entry);
                }
                copy(Path.of("tmp/clean", name), Path.of(name));
            }
        }

        private static void plant(Path link, Path target) throws IOException {
            PrivateFiles.deleteTree(link);
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, target);
            give(link.getName(0), USER);
        }
    }
}
