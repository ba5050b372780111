package dev.grapevine.cli.warmup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the Linux control groups that limit this process. */
final class ControlGroups {
    private ControlGroups() {}

    /**
     * Returns the directories of this process's group and its visible parents. Some of them may not exist.
     *
     * @param root has {@code proc} and {@code sys}
     */
    static List<Path> of(Path root, String controller) throws IOException {
        List<Path> groups = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            boolean unified = fields[1].isEmpty();
            if (unified || List.of(fields[1].split(",", -1)).contains(controller)) {
                Path top = root.resolve(unified ? "sys/fs/cgroup" : "sys/fs/cgroup/" + controller);
                // A container may have its own group mounted at the top, although the line has the host's path.
                for (Path group = Path.of(top + fields[2]);
                        group != null && group.startsWith(top);
                        group = group.getParent()) {
                    groups.add(group);
                }
            }
        }
        return groups;
    }
}
