package dev.grapevine.cli.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeadroomTest {
    private static final long MIB = 1 << 20;

    @TempDir
    private Path root;

    private void write(String file, Object text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private Optional<String> shortage() throws IOException {
        return Headroom.shortage(root, 1024 * MIB);
    }

    @BeforeEach
    void runAnIdlePeerOnALargeMachine() throws IOException {
        write("proc/self/status", "Name:\tjava\nRssAnon:\t   92160 kB");
        write("proc/meminfo", "MemTotal:       8000000 kB\nMemAvailable:   4000000 kB");
        write("proc/self/cgroup", "0::/pod/peer");
        write("sys/fs/cgroup/pod/peer/memory.max", "max");
        write("sys/fs/cgroup/pod/peer/pids.max", "max");
    }

    @Test
    void needsRoomBelowTheMemoryLimitOfEveryGroup() throws IOException {
        write("sys/fs/cgroup/pod/memory.max", 512 * MIB);
        assertThat(shortage()).isEmpty();

        write("sys/fs/cgroup/pod/memory.max", 320 * MIB);
        assertThat(shortage()).contains("memory is scarce");
    }

    @Test
    void readsTheMemoryLimitOfTheFirstVersionOfControlGroups() throws IOException {
        write("proc/self/cgroup", "4:memory:/docker/a");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        assertThat(shortage()).isEmpty();

        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 256 * MIB);
        assertThat(shortage()).contains("memory is scarce");
    }

    @Test
    void needsFreeMemoryOnTheMachine() throws IOException {
        write("proc/meminfo", "MemTotal:       8000000 kB\nMemAvailable:    150000 kB");

        assertThat(shortage()).contains("memory is scarce");
    }

    @Test
    void needsRoomBelowTheLimitOfThreads() throws IOException {
        write("sys/fs/cgroup/pod/pids.current", 40);
        write("sys/fs/cgroup/pod/pids.max", 1024);
        assertThat(shortage()).isEmpty();

        write("sys/fs/cgroup/pod/pids.max", 100);
        assertThat(shortage()).contains("threads are scarce");
    }

    @Test
    void needsRoomInTheTemporaryDirectory() throws IOException {
        assertThat(Headroom.shortage(root, 16 * MIB)).contains("the temporary directory is nearly full");
    }
}
