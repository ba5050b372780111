package dev.grapevine.cli.user;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The entries that the kernel passes on its way to a path, beginning with {@code /}. It includes each symbolic link and the way to its target.
 *
 * @param reached the last of them that is no link; its path has no links
 * @param rest the names that remain from there, which is none if the path exists
 */
record Route(List<Entry> entries, Entry reached, List<Path> rest) {
    /** The kernel gives up after as many links. */
    private static final int MAX_LINKS = 40;

    private static final Path TOP = Path.of("/");

    static Route to(Path path) {
        Deque<Path> names = new ArrayDeque<>();
        path.toAbsolutePath().forEach(names::add);
        Entry top = Entry.at(TOP).orElseThrow();
        List<Entry> entries = new ArrayList<>(List.of(top));
        Entry reached = top;
        int links = 0;
        while (!names.isEmpty() && links <= MAX_LINKS) {
            Entry next = Entry.at(reached.path().resolve(names.getFirst()).normalize())
                    .orElse(null);
            if (next == null) {
                break;
            }
            names.removeFirst();
            entries.add(next);
            if (next.isLink()) {
                Path target = next.target().orElseThrow();
                for (int i = target.getNameCount() - 1; i >= 0; i--) {
                    names.addFirst(target.getName(i));
                }
                reached = target.isAbsolute() ? top : reached;
                links++;
            } else {
                reached = next;
            }
        }
        return new Route(List.copyOf(entries), reached, List.copyOf(names));
    }

    Optional<Entry> end() {
        return rest.isEmpty() ? Optional.of(reached) : Optional.empty();
    }

    /** Whether only root can change where the route leads, and what is there. */
    boolean isOnlyRoots() {
        return !reached.isShared()
                && entries.stream().allMatch(entry -> entry.isOfRoot() && (!entry.isShared() || entry.isSticky()));
    }

    /** Whether the user can change neither where the route leads, nor what is there. */
    boolean isFixedFor(Account account) {
        return !reached.isSharedWith(account) && entries.stream().noneMatch(entry -> isChangeable(entry, account));
    }

    /** Returns the entries that the user cannot replace. The last one is the first directory whose content the user controls, or the end. */
    List<Entry> fixedPartFor(Account account) {
        List<Entry> fixed = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.isLink() && entry.user() == account.user()) {
                break;
            }
            fixed.add(entry);
            if (isChangeable(entry, account)) {
                break;
            }
        }
        while (!fixed.get(fixed.size() - 1).isDirectory()) {
            fixed.remove(fixed.size() - 1);
        }
        return fixed;
    }

    private static boolean isChangeable(Entry entry, Account account) {
        return entry.user() == account.user() || (entry.isSharedWith(account) && !entry.isSticky());
    }
}
