package dev.grapevine.cli.user;

import dev.grapevine.cli.console.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Decides whom root becomes for a command. Root never stays root to write into the directory of another user's peer.
 *
 * <p>A command stays root if the peer itself runs as root. Another user could fake that case by renaming files that root has left, so beside
 * another user's files the command demands all files of root's peer, and no link of that user. Commands that only print a named file, such as
 * {@code inspect} and {@code ledger replay}, stay root too.
 *
 * @param source the directory from which the command fills a new or unused one
 * @param alsoWritten further directories, such as that of the backups
 */
record UserChoice(Path directory, Access access, Optional<Path> source, List<Path> alsoWritten) {
    /** What a command does in its directory. */
    enum Access {
        READ,
        CHANGE,
        /** The directory may be new or empty. */
        FILL
    }

    /** Whom root becomes. */
    sealed interface Result {}

    /** The peer itself runs as root. */
    record Root() implements Result {}

    /** The command becomes the owner of this entry. */
    record OwnerOf(Entry entry) implements Result {}

    /** The command has nothing to open, unless a user has hidden it for this moment. It needs no rights to report that. */
    record Nobody() implements Result {}

    /** @throws CommandFailure if the signs contradict each other */
    Result forRoot() {
        Result result = ofDirectory();
        if (result instanceof Root) {
            for (Path other : alsoWritten) {
                DirectoryUse use = DirectoryUse.of(other);
                // The peer itself writes there as root, so only a link can take the command anywhere else.
                Optional<Entry> foreign = use.foreignLink()
                        .or(use::foreignLinkInside)
                        // NFS gives root's own files to nobody.
                        .filter(entry -> entry.user() != Account.NOBODY.user());
                if (foreign.isPresent()) {
                    throw mixed(foreign.get());
                }
            }
        }
        return result;
    }

    /** Root without capabilities is often the peer's user, on another user's open volume. A command then has just the peer's rights. */
    Result forRootWithoutCapabilities() {
        return DirectoryUse.of(directory)
                .lastWriter()
                .or(() -> source.map(DirectoryUse::of).flatMap(DirectoryUse::lastWriter))
                .filter(entry -> !entry.isOfRoot())
                .<Result>map(OwnerOf::new)
                .orElseGet(Root::new);
    }

    private Result ofDirectory() {
        DirectoryUse use = DirectoryUse.of(directory);
        Optional<Entry> link = use.foreignLink();
        Optional<Entry> foreign = use.foreignEntry().or(() -> link);
        if (use.isWrittenByRoot()
                && link.isEmpty()
                && (foreign.isEmpty() || access == Access.READ || use.isOfRootsPeer())) {
            return new Root();
        }
        if (foreign.isEmpty()) {
            return ofUnused(use);
        }
        if (link.isPresent() && link.get().user() != foreign.get().user()) {
            throw new CommandFailure("the link " + link.get().path() + " belongs to another user than " + directory
                    + "; if its target is right, give the link to root with chown -h");
        }
        if (use.isWrittenByRoot()) {
            throw mixed(use.foreignLinkInside().orElse(foreign.get()));
        }
        return new OwnerOf(foreign.get());
    }

    private Result ofUnused(DirectoryUse use) {
        if (source.isPresent()) {
            return new UserChoice(source.get(), Access.READ, Optional.empty(), List.of()).ofDirectory();
        }
        return access == Access.FILL || use.route().isOnlyRoots() ? new Root() : new Nobody();
    }

    private CommandFailure mixed(Entry foreign) {
        String user = Integer.toUnsignedString(foreign.user());
        return new CommandFailure(
                foreign.path() + " belongs to the user " + user + ", but root has written " + directory
                        + ". Give the peer's directories to one user with chown -R: to root if the peer runs as root, and"
                        + " otherwise to " + user + ". Nothing was changed");
    }
}
