package dev.grapevine.cli.user;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An unprivileged user of Linux.
 *
 * @param groups the primary group, and then the others
 */
record Account(String name, int user, List<Integer> groups) {
    static final Account NOBODY = new Account("nobody", 65534, List.of(65534));

    private static final int MAX_GROUPS = 65536;

    /**
     * Returns the owner of an entry. A dynamic user of systemd and a container's user are not in the host's database, and get only the entry's
     * group. That group is not used if it is root's, which a {@code chown} without a group leaves behind.
     *
     * @param needsRootsGroup whether the user can write the directory only with that group
     */
    static Account owning(Entry entry, boolean needsRootsGroup) {
        boolean keepsGroup = entry.group() != 0 || needsRootsGroup;
        Pointer passwd = CLibrary.function("getpwuid").invokePointer(new Object[] {entry.user()});
        if (passwd == null) {
            int group = keepsGroup ? entry.group() : entry.user();
            return new Account(Integer.toUnsignedString(entry.user()), entry.user(), List.of(group));
        }
        // The structure begins with the name, the password, the user ID and the group ID.
        String name = passwd.getPointer(0).getString(0);
        int primary = passwd.getInt(2L * Native.POINTER_SIZE + Integer.BYTES);
        int[] groups = new int[MAX_GROUPS];
        int[] count = {groups.length};
        CLibrary.function("getgrouplist").invokeInt(new Object[] {name, primary, groups, count});
        int first = keepsGroup ? entry.group() : primary;
        return new Account(
                name,
                entry.user(),
                IntStream.concat(IntStream.of(first), Arrays.stream(groups, 0, count[0]))
                        .distinct()
                        .boxed()
                        .toList());
    }

    int group() {
        return groups.get(0);
    }

    /** Makes this the user of every thread of the process, for good. The C library passes each of these calls on to all threads. */
    void assume() throws IOException {
        CLibrary.call(
                "setgroups",
                (long) groups.size(),
                groups.stream().mapToInt(id -> id).toArray());
        CLibrary.call("setresgid", group(), group(), group());
        CLibrary.call("setresuid", user, user, user);
        // The secure bits of a process can make it keep its capabilities.
        if (ProcessRights.current().hasAnyCapability()) {
            throw new IOException("the process has kept its capabilities");
        }
    }

    void own(Path directory) throws IOException {
        CLibrary.call("lchown", directory.toString(), user, group());
    }
}
