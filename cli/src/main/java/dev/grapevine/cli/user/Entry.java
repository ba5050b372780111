package dev.grapevine.cli.user;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A file, directory or symbolic link with its owner, as {@code lstat} reports it.
 *
 * @param target where a symbolic link leads; empty for any other entry
 */
record Entry(Path path, int user, int group, int mode, Optional<Path> target) {
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;

    /** The result is empty if the entry is missing or cannot be examined. */
    static Optional<Entry> at(Path path) {
        try {
            Map<String, Object> found = Files.readAttributes(path, "unix:uid,gid,mode", LinkOption.NOFOLLOW_LINKS);
            int mode = number(found, "mode");
            Optional<Path> target =
                    (mode & TYPE) == LINK ? Optional.of(Files.readSymbolicLink(path)) : Optional.empty();
            return Optional.of(new Entry(path, number(found, "uid"), number(found, "gid"), mode, target));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private static int number(Map<String, Object> attributes, String name) {
        return (Integer) Objects.requireNonNull(attributes.get(name));
    }

    boolean isOfRoot() {
        return user == 0;
    }

    boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    boolean isLink() {
        return target.isPresent();
    }

    /** Whether others than the owner may write it. The permissions of the group also show what an ACL grants. */
    boolean isShared() {
        return !isLink() && (mode & 0022) != 0;
    }

    boolean isSharedWith(Account account) {
        return isShared() && ((mode & 0002) != 0 || account.groups().contains(group) || hasAcl());
    }

    private boolean hasAcl() {
        Object[] arguments = {path.toString(), "system.posix_acl_access", null, 0L};
        return CLibrary.function("lgetxattr").invokeLong(arguments) > 0;
    }

    /** In a sticky directory, such as {@code /tmp}, a user can replace only their own entries. */
    boolean isSticky() {
        return (mode & 01000) != 0;
    }

    boolean isSearchableBy(Account account) {
        return (mode & (user == account.user() ? 0100 : account.groups().contains(group) ? 0010 : 0001)) != 0;
    }
}
