package dev.grapevine.cli.user;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.user.UserChoice.Access;
import dev.grapevine.cli.user.UserChoice.OwnerOf;
import dev.grapevine.cli.user.UserChoice.Result;
import dev.grapevine.cli.user.UserChoice.Root;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
class UserChoiceTest {
    private static final Account USER = new Account("7", 7, List.of(7));

    private final Path top;

    UserChoiceTest(@TempDir Path directory) throws IOException {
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
                Files.setPosixFilePermissions(Files.createFile(path), PosixFilePermissions.fromString("rw-r--r--"));
            }
            Files.setAttribute(path, "unix:uid", Integer.parseInt(parts[1]), NOFOLLOW_LINKS);
        }
    }

    private String choice(Access access, Function<UserChoice, Result> rule) {
        Optional<Path> source = access == Access.FILL ? Optional.of(top.resolve("s")) : Optional.empty();
        List<Path> backups = access == Access.CHANGE ? List.of(top.resolve("b")) : List.of();
        try {
            Result result = rule.apply(new UserChoice(top.resolve("d"), access, source, backups));
            return result instanceof OwnerOf owner
                    ? String.valueOf(owner.entry().user())
                    : result instanceof Root ? "root" : "nobody";
        } catch (CommandFailure refusal) {
            assertThat(refusal).hasMessageContaining("chown");
            return "refused";
        }
    }

    /** The command's directory is {@code d}, its source {@code s}, and its backups {@code b}. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a peer's own directory              | CHANGE | d/:7 d/incarnation:7                                  | 7
        a pod's volume                      | CHANGE | d/+ d/incarnation:7                                   | 7
        the latest of two users             | CHANGE | d/+:8 d/lock:8 d/incarnation:7                        | 7
        root's link to a user's peer        | CHANGE | r/:7 d>r                                              | 7
        signs deleted from an open volume   | CHANGE | d/+ d/data-00>../x:7                                  | 7
        everything hidden in an open volume | CHANGE | d/+                                                   | nobody
        lost+found renamed                  | CHANGE | d/+ d/ledgers/                                        | nobody
        root's peer                         | CHANGE | d/ d/incarnation d/msp/:7                             | root
        root's peer on an open volume       | CHANGE | d/+ d/ledgersData/ d/ledgersData/chains/              | root
        some of root's files at a user's    | CHANGE | d/:7 d/incarnation d/ledgers/ d/ledgers/lab/          | refused
        a look at those files               | READ   | d/:7 d/incarnation d/ledgers/ d/ledgers/lab/          | root
        a link deep in root's renamed copy  | CHANGE | d/+ d/ledgers/ d/ledgers/x/ d/ledgers/x/lab>/y:7      | refused
        root's takeover of a user's Go peer | CHANGE | d/ d/incarnation d/ledgersData/:7                     | refused
        a user's link to root's peer        | READ   | r/ r/incarnation d>r:7                                | refused
        a third user's link                 | CHANGE | r/:7 d>r:8                                            | refused
        root's peer with a user's backups   | CHANGE | d/ d/incarnation b/:7                                 | root
        a user's link among those backups   | CHANGE | d/ d/incarnation b/:7 b/files>../x:7                  | refused
        a user's link to those backups      | CHANGE | d/ d/incarnation r/ b>r:7                             | refused
        root's link among backups on NFS    | CHANGE | d/ d/incarnation b/:65534 b/latest>x:65534            | root
        a missing directory                 | CHANGE | x/                                                    | root
        a loop of links                     | CHANGE | d>d                                                   | root
        a new target                        | FILL   | s/:7                                                  | 7
        an empty volume                     | FILL   | d/+ s/ s/files/:7                                     | 7
        a target that has its user          | FILL   | d/:8 s/:7                                             | 8
        root's backups and an empty volume  | FILL   | d/+ s/ s/files/ s/files/a                             | root
        """)
    void rootStaysRootOnlyForItsOwnPeer(String situation, Access access, String tree, String user) throws IOException {
        build(tree);

        assertThat(choice(access, UserChoice::forRoot)).as(situation).isEqualTo(user);
    }

    /** The directory belongs to a user, and has a {@code lock} of root. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        root's peer               | d/incarnation d/format d/ledgers/ d/ledgers/lab/ d/notes:7    | root
        a peer without channels   | d/incarnation d/format d/ledgers/ d/lifecycle/                | root
        its backups               | d/1.manifest d/files/ d/files/a                               | root
        no manifest               | d/files/ d/files/a                                            | refused
        the user's format         | d/incarnation d/format:7 d/ledgers/ d/ledgers/lab/            | refused
        root's link as a file     | d/incarnation d/format>x d/ledgers/ d/ledgers/lab/            | refused
        lost+found renamed        | d/incarnation d/format d/ledgers/                             | refused
        open ledgers              | d/incarnation d/format d/ledgers/+ d/ledgers/lab/             | refused
        the user's ledger         | d/incarnation d/format d/ledgers/ d/ledgers/lab/:7            | refused
        the user's link           | d/incarnation d/format d/ledgers/ d/ledgers/lab/ d/peers>x:7  | refused
        """)
    void rootWritesInAUsersDirectoryOnlyIfItsPeerHasFilledIt(String situation, String tree, String user)
            throws IOException {
        build("d/:7 d/lock " + tree);

        assertThat(choice(Access.CHANGE, UserChoice::forRoot)).as(situation).isEqualTo(user);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        its own peer on an open volume | CHANGE | d/+:7 d/incarnation d/.gitkeep:7 | root
        another user's peer            | CHANGE | d/+:7 d/incarnation:7            | 7
        its own backups                | FILL   | d/+:7 s/+:7 s/lock               | root
        another user's backups         | FILL   | d/+:7 s/:7 s/lock:7              | 7
        """)
    void rootWithoutCapabilitiesStaysItselfForItsOwnPeer(String situation, Access access, String tree, String user)
            throws IOException {
        build(tree);

        assertThat(choice(access, UserChoice::forRootWithoutCapabilities))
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
