package dev.grapevine.cli.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessorsTest {
    @TempDir
    private Path root;

    private Processors processors;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    @BeforeEach
    void allowThreeProcessors() throws IOException {
        write("proc/self/status", "Name:\tjava\nCpus_allowed:\td\nCpus_allowed_list:\t0,2-3");
        processors = new Processors(root);
    }

    @Test
    void countsTheIdleTimeOfAllowedProcessorsOnly() throws IOException {
        write("proc/stat", """
            cpu  4 4 4 9999 0 0
            cpu0 1 1 1 100 50 0
            cpu1 1 1 1 9000 0 0
            cpu2 1 1 1 200 0 0
            cpu3 1 1 1 300 0 0
            intr 5""");
        write("proc/self/stat", "7 (a) b) S 1 7 7 0 -1 4194304 90 0 0 0 250 50 7 7 20");

        assertThat(processors.count()).isEqualTo(3);
        assertThat(processors.times()).isEqualTo(new Processors.Times(6.5, 3));
    }

    @Test
    void findsTheLowestQuotaAboveItsGroup() throws IOException {
        write("proc/self/cgroup", "0::/system.slice/grapevine.service");
        write("sys/fs/cgroup/system.slice/grapevine.service/cpu.max", "max 100000");
        assertThat(processors.quota()).isInfinite();

        write("sys/fs/cgroup/system.slice/cpu.max", "50000 100000");
        assertThat(processors.quota()).isEqualTo(0.5);
    }

    @Test
    void findsTheQuotaOfAContainerWithTheFirstVersionOfControlGroups() throws IOException {
        write("proc/self/cgroup", "5:cpuset:/docker/a\n4:cpu,cpuacct:/docker/a\n0::/");
        write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1");
        assertThat(processors.quota()).isInfinite();

        write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "150000");
        assertThat(processors.quota()).isEqualTo(1.5);
    }
}
