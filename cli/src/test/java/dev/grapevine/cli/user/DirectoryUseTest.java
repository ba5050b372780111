package dev.grapevine.cli.user;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each row builds a tree. {@code a/} is a directory, {@code a/+} one that all may write, {@code a>b} a link, and any other word a file. An entry
 * belongs to root unless {@code :USER} follows.
 */
@EnabledOnOs(OS.LINUX)
class DirectoryUseTest {
    private static final Account USER = new Account("7", 7, List.of(7));

    private final Path top;

    DirectoryUseTest(@TempDir Path directory) throws IOException {
        assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "only root can give files away");
        top = directory.toRealPath();
    }

    private void build(String tree) throws IOException {
        for (String word : tree.split(" +", -1)) {
            String[] parts = (word + ":0").split(":", -1);
            String[] link = parts[0].split(">", -1);
            Path path = top.resolve(link[0].replace("+", ""));
            if (link.length > 1) {
                Files.createSymbolicLink(path, Path.of(link[1]));
            } else if (parts[0].endsWith("/") || parts[0].endsWith("/+")) {
                String permissions = parts[0].endsWith("+") ? "rwxrwxrwx" : "rwxr-xr-x";
                Files.setPosixFilePermissions(
                        Files.createDirectory(path), PosixFilePermissions.fromString(permissions));
            } else {
                Files.createFile(path);
            }
            Files.setAttribute(path, "unix:uid", Integer.parseInt(parts[1]), NOFOLLOW_LINKS);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a peer's own directory             | d/:7 d/incarnation:7                                   | 7
        a new directory of the user        | d/:7                                                   | 7
        a pod's volume                     | d/+ d/incarnation:7                                    | 7
        the latest of two users            | d/+:8 d/lock:8 d/incarnation:7                         | 7
        root's peer                        | d/ d/incarnation d/ledgers/ d/ledgers/lab/ d/msp/:7    | 0
        root's peer in a user's directory  | d/:7 d/incarnation d/ledgers/ d/ledgers/lab/           | 0
        a user's link beside root's ledger | d/:7 d/ledgers/ d/ledgers/lab/ d/format.new>../x:7     | 7
        a user's link to root's peer       | r/ r/ledgers/ r/ledgers/lab/ d>r:7                     | 7
        root's link to a user's peer       | r/:7 d>r                                               | 7
        files of root renamed to signs     | d/:7 d/incarnation d/lock d/ledgers/                   | 7
        signs deleted from an open volume  | d/+ d/data-00>../x:7                                   | 7
        an unused directory of root        | d/                                                     |
        a missing directory                | x/                                                     |
        a loop of links                    | d>d                                                    |
        """)
    void findsTheUser(String situation, String tree, Integer user) throws IOException {
        build(tree);

        assertThat(DirectoryUse.of(top.resolve("d")).user().map(Entry::user).orElse(null))
                .as(situation)
                .isEqualTo(user);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        only root's directories  | a/ a/b/                | a/b/new   | a/b | true
        root's link              | r/ a/ a/b>../r         | a/b/new   | r   | true
        another user's directory | a/:8 a/b/              | a/b/new   | a/b | true
        the user's directory     | a/:7 a/b/              | a/b/new   | a   | false
        an open directory        | a/+ a/b/               | a/b/new   | a   | false
        the user's link          | r/ a/ a/b>../r:7       | a/b/new   | a   | false
        a way out and back       | r/ a/:7                | a/../r    | a   | false
        """)
    void rootGoesOnlyAsFarAsTheUserCannotChangeTheRoute(
            String situation, String tree, String path, String end, boolean isFixed) throws IOException {
        build(tree);
        Route route = Route.to(top.resolve(path));

        assertThat(route.fixedPartFor(USER))
                .last()
                .extracting(Entry::path)
                .as(situation)
                .isEqualTo(top.resolve(end));
        assertThat(route.isFixedFor(USER)).as(situation).isEqualTo(isFixed);
    }
}
