package dev.grapevine.cli.user;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DeniedAccess;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.user.UserChoice.Access;
import dev.grapevine.cli.user.UserChoice.Nobody;
import dev.grapevine.cli.user.UserChoice.OwnerOf;
import dev.grapevine.cli.user.UserChoice.Result;
import dev.grapevine.ledger.rocks.RocksLibrary;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.PeerConfiguration;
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
 *
 * <p>systemd keeps a dynamic user's directory below {@code /var/lib/private}, which only root may enter. So before it changes its user, the
 * command mounts the directories that it needs over {@code /var/lib/private}, in a mount namespace of its own. Reaching them through an open file
 * descriptor would need no {@code CAP_SYS_ADMIN}, but would break real paths, the checks of free space, and the paths in messages.
 */
public final class PeerUser {
    /** A verification may need much space, and {@code /tmp} is often in memory. */
    private static final List<String> SHARED_TEMPORARY = List.of("/var/tmp", "/tmp");

    /** False if a command is called inside another program, such as a test, whose user it must not change. */
    private static volatile boolean ownsProcess;

    private final Path directory;
    private final Access access;
    private final List<Path> alsoRead = new ArrayList<>();
    private final List<Path> alsoWritten = new ArrayList<>();
    private @Nullable Path coreYaml;
    private @Nullable Path target;
    private @Nullable Path source;

    private PeerUser(Path directory, Access access) {
        this.directory = directory;
        this.access = access;
    }

    /** Declares that this process exists only to run one command. */
    public static void allowChange() {
        ownsProcess = true;
    }

    /** The user of a directory with a peer's data, backups or shadow, which the command only reads. */
    public static PeerUser toRead(Path directory) {
        return new PeerUser(directory, Access.READ);
    }

    public static PeerUser toChange(Path directory) {
        return new PeerUser(directory, Access.CHANGE);
    }

    /** The user of a configured peer, whose command may also read the snapshots, the backups and the archive. */
    public static PeerUser toRead(Path coreYaml, PeerConfiguration configuration) {
        return toRead(configuration.node().fileSystemPath()).configured(coreYaml, configuration);
    }

    /** As {@link #toRead(Path, PeerConfiguration)}. A change of the ledgers also cleans up the snapshots. */
    public static PeerUser toChange(Path coreYaml, PeerConfiguration configuration) {
        PeerUser user = toChange(configuration.node().fileSystemPath()).configured(coreYaml, configuration);
        configuration.settings().get(LedgerKeys.SNAPSHOTS_ROOT_DIR).ifPresent(user.alsoWritten::add);
        return user;
    }

    /** The user of a directory that the command fills. A new one, or an empty one of root, goes to the user of the source. */
    public static PeerUser toFill(Path directory, Optional<Path> source) {
        PeerUser user = new PeerUser(directory, Access.FILL);
        user.target = directory;
        user.source = source.orElse(null);
        source.ifPresent(user::reading);
        return user;
    }

    private PeerUser configured(Path file, PeerConfiguration configuration) {
        coreYaml = file;
        configuration.settings().get(LedgerKeys.SNAPSHOTS_ROOT_DIR).ifPresent(this::reading);
        configuration.settings().get(LedgerKeys.RETENTION_ARCHIVE_DIR).ifPresent(this::reading);
        return reading(LedgerSettings.backups(directory, configuration.settings()));
    }

    /** Names another path that the command reads. */
    public PeerUser reading(Path path) {
        alsoRead.add(path);
        return this;
    }

    /** Names another directory that the command writes. The user gets it if it is new, or an empty one of root. */
    public PeerUser filling(Path path) {
        target = path;
        alsoWritten.add(path);
        return reading(path);
    }

    /**
     * Does nothing unless this process is root's and the directory is not.
     *
     * @throws CommandFailure if the change fails, or the directory has files of both root and another user
     */
    public void become() {
        if (!ownsProcess) {
            return;
        }
        UserChoice choice = new UserChoice(directory, access, Optional.ofNullable(source), alsoWritten);
        if (!System.getProperty("os.name").equals("Linux")) {
            boolean isRoot =
                    File.separatorChar == '/' && System.getProperty("user.name").equals("root");
            if (isRoot && choice.forRoot() instanceof OwnerOf) {
                throw new CommandFailure(
                        directory + " belongs to another user than root; run the command as that user");
            }
            return;
        }
        try {
            ProcessRights rights = ProcessRights.current();
            if (!rights.isRoot()) {
                return;
            }
            Result result = rights.isBoundByPermissions() ? choice.forRootWithoutCapabilities() : choice.forRoot();
            if (result instanceof OwnerOf owner) {
                changeToOwner(
                        Account.owning(owner.entry(), DirectoryUse.of(directory).isOpenToRootsGroup()));
            } else if (result instanceof Nobody) {
                changeTo(Account.NOBODY, List.of());
            }
        } catch (IOException | UncheckedIOException | LinkageError e) {
            throw new CommandFailure("root cannot become the user of " + directory + ": " + Printable.reason(e)
                    + "; run the command as that user. The peer's files were not touched");
        }
    }

    private void changeToOwner(Account account) throws IOException {
        // A user who can change the configuration must not get a directory by naming it there.
        boolean trustsPaths = coreYaml == null || Route.to(coreYaml).isFixedFor(account);
        if (trustsPaths && target != null) {
            give(target, account);
        }
        changeTo(account, trustsPaths ? alsoRead : List.of());
        // Root would not expect the errors about permissions that may follow.
        System.err.println("grapevine: running as " + account.name() + ", the user of " + directory);
        if (!Files.isWritable(temporary())) {
            // Root's own TMPDIR is often closed to others, as with pam_tmpdir.
            Optional<String> shared = SHARED_TEMPORARY.stream()
                    .filter(name -> Files.isWritable(Path.of(name)))
                    .findFirst();
            System.err.println("grapevine: that user cannot write " + temporary()
                    + shared.map(name -> ", so temporary files go to " + name)
                            .orElse("; set TMPDIR if the command fails"));
            shared.ifPresent(name -> System.setProperty("java.io.tmpdir", name));
        }
    }

    private void changeTo(Account account, List<Path> others) throws IOException {
        // The library is unpacked into the temporary directory, which may be closed to the user.
        RocksLibrary.load();
        List<Path> installation = installation();
        Passage passage = new Passage(
                account,
                Stream.of(installation, List.of(temporary(), directory), others)
                        .flatMap(List::stream)
                        .toList());
        boolean isOpen = passage.open();
        account.assume();
        // An ACL may admit the user all the same.
        if (!isOpen && !Files.exists(directory) && !Files.notExists(directory)) {
            throw new IOException(
                    "that user may not enter a directory above it, and a way through needs CAP_SYS_ADMIN");
        }
        for (Path path : installation) {
            if (!Files.isReadable(path)) {
                throw new IOException(DeniedAccess.describe(path));
            }
        }
    }

    private static Path temporary() {
        return Path.of(System.getProperty("java.io.tmpdir"));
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

    /** Root works by path here, so nobody else may be able to change the route. Otherwise the command creates the directory with the user's rights. */
    private static void give(Path directory, Account account) throws IOException {
        DirectoryUse use = DirectoryUse.of(directory);
        Route route = use.route();
        if (!route.isOnlyRoots() || !(use.isEmptyAndRoots() || isNew(directory, route))) {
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
