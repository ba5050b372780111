package dev.grapevine.cli.user;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whose a directory with a peer's data, backups or shadow is. The directory's owner does not always tell: a pod's volume belongs to
 * root whoever runs the peer, and a container may run as root in a directory of its operator.
 *
 * <p>A user can delete or rename any entry of their directory, but cannot create one that belongs to root. So any sign of another user counts
 * before the signs of root, and a lack of signs never proves that a directory is root's.
 */
record DirectoryUse(Route route) {
    /** The peer replaces {@code incarnation} at each start, so that file names its latest user. */
    private static final List<String> SIGNS = List.of("incarnation", "lock", "ledgers", "ledgersData", "files");

    private static final List<String> STORES = List.of("ledgers", "ledgersData", "files");

    static DirectoryUse of(Path directory) {
        return new DirectoryUse(Route.to(directory));
    }

    /** Returns an entry of the directory's user, who may be root. The result is empty for a new directory, or an unused one of root. */
    Optional<Entry> user() {
        return otherUser().or(this::rootsStore).or(() -> route.end().filter(end -> !end.isOfRoot()));
    }

    /** Returns an entry of the user who has last written the directory. This trusts root's signs, and ignores the directory's owner. */
    Optional<Entry> lastWriter() {
        return named(SIGNS).stream().findFirst().or(this::otherUser);
    }

    /** Returns an entry that another user than root has put into the directory, or a link of theirs that leads there. */
    private Optional<Entry> otherUser() {
        boolean admitsOthers =
                route.end().filter(end -> !end.isOfRoot() || end.isShared()).isPresent();
        return Stream.of(
                        route.entries().stream().filter(Entry::isLink).toList(),
                        named(SIGNS),
                        admitsOthers ? content(route.reached().path()) : List.<Entry>of())
                .flatMap(List::stream)
                .filter(entry -> !entry.isOfRoot())
                .findFirst();
    }

    /** An empty directory does not count, because the user could have renamed {@code lost+found}. */
    private Optional<Entry> rootsStore() {
        return named(STORES).stream()
                .filter(store -> store.isDirectory() && !content(store.path()).isEmpty())
                .findFirst();
    }

    /** Whether the directory belongs to root alone, and has nothing in it, as a new disk does. */
    boolean isEmptyAndRoots() {
        return route.end().filter(end -> end.isDirectory() && end.isOfRoot()).isPresent()
                && content(route.reached().path()).stream()
                        .allMatch(entry -> entry.path().endsWith("lost+found"));
    }

    private List<Entry> named(List<String> names) {
        return route.end().stream()
                .flatMap(end -> names.stream().map(end.path()::resolve))
                .flatMap(path -> Entry.at(path).stream())
                .toList();
    }

    /** A directory that root cannot list, as on NFS, tells nothing. */
    private static List<Entry> content(Path directory) {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.sorted().flatMap(path -> Entry.at(path).stream()).toList();
        } catch (IOException | UncheckedIOException unlistable) {
            return List.of();
        }
    }
}
