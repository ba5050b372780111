package dev.grapevine.cli.user;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.ledger.rocks.RocksLibrary;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.files.DeniedAccess;
import dev.grapevine.proto.files.DurableDirectories;
import dev.grapevine.proto.files.FileLookup;
import dev.grapevine.proto.settings.LedgerKeys;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user whose directory a command is going to open. If root runs the command, {@link #become} changes the process to that user for good. The
 * kernel then keeps the command away from root's files, whatever links the user has made or makes meanwhile.
 */
public final class PeerUser {
    /** False if a command is called inside another program, such as a test, whose user it must not change. */
    private static volatile boolean ownsProcess;

    private final Path directory;
    private final List<Path> others = new ArrayList<>();
    private @Nullable Path coreYaml;
    private @Nullable Path target;
    private @Nullable Path source;

    private PeerUser(Path directory) {
        this.directory = directory;
    }

    /** Declares that this process exists only to run one command. */
    public static void allowChange() {
        ownsProcess = true;
    }

    /** The user of a directory with a peer's data, backups or shadow. */
    public static PeerUser of(Path directory) {
        return new PeerUser(directory);
    }

    /** The user of a configured peer, whose command may also need the snapshots, the backups and the archive. */
    public static PeerUser of(Path coreYaml, PeerConfiguration configuration) {
        Path data = configuration.node().fileSystemPath();
        PeerUser user = of(data).reading(configuration.services().backups().rootFor(data));
        configuration.services().snapshots().ifPresent(user::reading);
        configuration.services().get(LedgerKeys.RETENTION_ARCHIVE_DIR).ifPresent(user::reading);
        user.coreYaml = coreYaml;
        return user;
    }

    /** The user of a directory that the command fills. If it is new or unused, it goes to the user of the source, or else stays root's. */
    public static PeerUser filling(Path directory, Optional<Path> source) {
        PeerUser user = of(directory).creating(directory);
        source.ifPresent(user::reading);
        user.source = source.orElse(null);
        return user;
    }

    /** Names another path that the command opens. */
    public PeerUser reading(Path path) {
        others.add(path);
        return this;
    }

    /** Names a directory that the user gets if it is new or empty, where only root could create it. */
    public PeerUser creating(Path path) {
        target = path;
        return this;
    }

    /**
     * Does nothing unless this process is root's and the directory is not.
     *
     * @throws CommandFailure if the change fails
     */
    public void become() {
        if (!ownsProcess) {
            return;
        }
        if (!System.getProperty("os.name").equals("Linux")) {
            requireOwnDirectory();
            return;
        }
        try {
            ProcessRights rights = ProcessRights.current();
            Optional<Account> account = rights.isRoot() ? account(rights) : Optional.empty();
            if (account.isPresent()) {
                changeTo(account.get());
            }
        } catch (IOException | UncheckedIOException | LinkageError e) {
            throw new CommandFailure("root cannot become the user of " + directory + ": " + Printable.reason(e)
                    + "; run the command as that user. The peer's files were not touched");
        }
    }

    private void requireOwnDirectory() {
        if (File.separatorChar == '/'
                && System.getProperty("user.name").equals("root")
                && DirectoryUse.of(directory)
                        .user()
                        .filter(entry -> !entry.isOfRoot())
                        .isPresent()) {
            throw new CommandFailure(directory + " belongs to another user than root; run the command as that user");
        }
    }

    /** The result is empty if the command stays root's. */
    private Optional<Account> account(ProcessRights rights) {
        List<DirectoryUse> uses = uses();
        if (rights.isBoundByPermissions()) {
            // Such a root is often the peer's user, on another user's open volume. A command then has just the peer's
            // rights.
            return uses.stream()
                    .flatMap(use -> use.lastWriter().stream())
                    .findFirst()
                    .filter(entry -> !entry.isOfRoot())
                    .map(Account::owning);
        }
        Optional<Entry> user = uses.stream().flatMap(use -> use.user().stream()).findFirst();
        if (user.isPresent()) {
            return user.filter(entry -> !entry.isOfRoot()).map(Account::owning);
        }
        // The command has nothing to read, unless a user has hidden it for this moment. It needs no rights to report
        // that.
        boolean isSafe = (directory.equals(target) && source == null)
                || uses.get(uses.size() - 1).route().isOnlyRoots();
        return isSafe ? Optional.empty() : Optional.of(Account.NOBODY);
    }

    private List<DirectoryUse> uses() {
        return Stream.concat(Stream.of(directory), Stream.ofNullable(source))
                .map(DirectoryUse::of)
                .toList();
    }

    private void changeTo(Account account) throws IOException {
        // The library is unpacked into the temporary directory, which may be closed to the user.
        RocksLibrary.load();
        List<Path> installation = installation();
        List<Path> paths = new ArrayList<>(installation);
        paths.add(Path.of(System.getProperty("java.io.tmpdir")));
        paths.add(directory);
        // A user who can change the configuration must not get a directory by naming it there.
        if (coreYaml == null || Route.to(coreYaml).isFixedFor(account)) {
            if (target != null && !account.equals(Account.NOBODY)) {
                give(target, account);
            }
            paths.addAll(others);
        }
        new Passage(account, paths).open();
        account.assume();
        for (Path path : installation) {
            if (!Files.isReadable(path)) {
                throw new IOException(DeniedAccess.describe(path));
            }
        }
        if (!account.equals(Account.NOBODY)) {
            // Root would not expect the errors about permissions that may follow.
            System.err.println("grapevine: running as " + account.name() + ", the user of " + directory);
        }
    }

    /** Java opens its own files and the jars only when it needs them. */
    private static List<Path> installation() {
        return Stream.concat(
                        Stream.of(System.getProperty("java.home")),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .filter(Files::exists)
                .toList();
    }

    /** Where the user can change the route, the command creates the directory itself, with the user's rights. */
    private static void give(Path directory, Account account) throws IOException {
        DirectoryUse use = DirectoryUse.of(directory);
        Route route = use.route();
        if (!route.isFixedFor(account) || !(use.isEmptyAndRoots() || isNew(directory, route))) {
            return;
        }
        Path path = route.reached().path();
        for (Path name : route.rest()) {
            path = path.resolve(name);
            DurableDirectories.create(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        PrivateFiles.restrictFolder(path);
        account.own(path);
        DurableDirectories.sync(path);
    }

    /** A broken link does not count, because its volume may not be mounted. The command reports it. */
    private static boolean isNew(Path directory, Route route) {
        try {
            return !FileLookup.exists(directory)
                    && route.reached().isDirectory()
                    && !route.rest().contains(Path.of(".."));
        } catch (IOException unusable) {
            return false;
        }
    }
}
