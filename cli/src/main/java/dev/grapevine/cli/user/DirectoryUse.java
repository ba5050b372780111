package dev.grapevine.cli.user;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The signs of who has used a directory with a peer's data, backups or shadow. The directory's owner does not always tell: a pod's volume
 * belongs to root whoever runs the peer, and a container may run as root in a directory of its operator.
 *
 * <p>A user can delete or rename any entry of their directory. So neither a sign of root nor a lack of signs proves that a directory is root's.
 */
record DirectoryUse(Route route) {
    /** The peer replaces {@code incarnation} at each start, so that file names its latest user. */
    private static final List<String> SIGNS = List.of("incarnation", "lock", "ledgers", "ledgersData", "files");

    private static final List<String> STORES = List.of("ledgers", "ledgersData", "files");

    static DirectoryUse of(Path directory) {
        return new DirectoryUse(Route.to(directory));
    }

    /** Returns an entry of the user who has last written the directory, who may be root. */
    Optional<Entry> lastWriter() {
        return named(SIGNS).stream().findFirst();
    }

    /** Returns a link that another user than root has put on the way to the directory. */
    Optional<Entry> foreignLink() {
        return route.entries().stream()
                .filter(entry -> entry.isLink() && !entry.isOfRoot())
                .findFirst();
    }

    /** Returns a sign of another user than root, or else the directory if it is theirs, or else anything that they have put into an open one. */
    Optional<Entry> foreignEntry() {
        return Stream.concat(named(SIGNS).stream(), route.end().stream())
                .filter(entry -> !entry.isOfRoot())
                .findFirst()
                .or(() -> route.end().filter(Entry::isShared).flatMap(DirectoryUse::foreignBelow));
    }

    private static Optional<Entry> foreignBelow(Entry directory) {
        for (Entry entry : content(directory)) {
            Optional<Entry> foreign = entry.isOfRoot() ? foreignBelow(entry) : Optional.of(entry);
            if (foreign.isPresent()) {
                return foreign;
            }
        }
        return Optional.empty();
    }

    /** Whether root has started the peer last, or has written all its stores. An empty store could be a renamed {@code lost+found}. */
    boolean isWrittenByRoot() {
        return named(List.of("incarnation")).stream().anyMatch(Entry::isOfRoot)
                || (named(SIGNS).stream().allMatch(Entry::isOfRoot)
                        && named(STORES).stream()
                                .anyMatch(store -> !content(store).isEmpty()));
    }

    /**
     * Whether the directory has all the entries of root's peer, or of that peer's backups, whoever owns it. A container's peer leaves them in a
     * directory of its operator. A user cannot move a directory of root there from elsewhere, and a renamed {@code lost+found} is empty.
     */
    boolean isOfRootsPeer() {
        List<String> own = route.end().stream()
                .flatMap(end -> content(end).stream())
                .filter(DirectoryUse::isClosed)
                .map(entry -> String.valueOf(entry.path().getFileName()))
                .toList();
        boolean isComplete = named(List.of("ledgers", "ledgersData")).isEmpty()
                ? own.containsAll(List.of("lock", "files")) && own.stream().anyMatch(name -> name.endsWith(".manifest"))
                : own.containsAll(List.of("incarnation", "lock", "format", "ledgers"));
        List<Entry> stores = named(List.of("ledgers", "files"));
        // A peer without channels has no ledgers, but a second directory.
        boolean isUsed = own.contains("lifecycle")
                || stores.stream().noneMatch(store -> content(store).isEmpty());
        return isComplete
                && isUsed
                && named(SIGNS).stream().allMatch(Entry::isOfRoot)
                && stores.stream().allMatch(store -> foreignBelow(store).isEmpty())
                && foreignLinkInside().isEmpty();
    }

    private static boolean isClosed(Entry entry) {
        return entry.isOfRoot() && !entry.isShared() && !entry.isLink();
    }

    /** Returns a link that another user than root has put directly into the directory. */
    Optional<Entry> foreignLinkInside() {
        return route.end().stream()
                .flatMap(end -> content(end).stream())
                .filter(entry -> entry.isLink() && !entry.isOfRoot())
                .findFirst();
    }

    /** Whether the directory belongs to root, and has nothing in it, as a new disk does. */
    boolean isEmptyAndRoots() {
        return route.end()
                .filter(end -> end.isDirectory() && end.isOfRoot())
                .filter(end ->
                        content(end).stream().allMatch(entry -> entry.path().endsWith("lost+found")))
                .isPresent();
    }

    /** Whether root's group may write the directory, as in OpenShift, where every container's user has that group. */
    boolean isOpenToRootsGroup() {
        return route.end()
                .filter(end -> end.isOfRoot() && end.group() == 0 && (end.mode() & 0022) == 0020)
                .isPresent();
    }

    private List<Entry> named(List<String> names) {
        return route.end().stream()
                .flatMap(end -> names.stream().map(end.path()::resolve))
                .flatMap(path -> Entry.at(path).stream())
                .toList();
    }

    /** A directory that root cannot list, as on NFS, tells nothing. */
    private static List<Entry> content(Entry directory) {
        if (!directory.isDirectory()) {
            return List.of();
        }
        try (Stream<Path> paths = Files.list(directory.path())) {
            return paths.sorted().flatMap(path -> Entry.at(path).stream()).toList();
        } catch (IOException | UncheckedIOException unlistable) {
            return List.of();
        }
    }
}
