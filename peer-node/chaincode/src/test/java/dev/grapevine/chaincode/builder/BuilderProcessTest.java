package dev.grapevine.chaincode.builder;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ProcessFamily;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("system")
class BuilderProcessTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void aZombieThatNobodyReapsIsNotWaitedFor() throws IOException {
        ProcessFamily family = new ProcessFamily("MARK");
        Process parent = family.start(new ProcessBuilder("/bin/sh", "-c", "sleep 600 & exec sleep 600"));
        try {
            // The shell might still reap its child, but sleep never does.
            eventually(() -> assertThat(parent.info().commandLine().orElse(""))
                    .doesNotContain("exec")
                    .endsWith("600"));
            ProcessHandle child = parent.children().findFirst().orElseThrow();
            assertThat(family.living()).contains(child);

            child.destroyForcibly();

            eventually(() -> assertThat(family.living()).containsExactly(parent.toHandle()));
            assertThat(child.isAlive()).isTrue();
        } finally {
            assertThat(family.terminate(Duration.ofMinutes(1))).isTrue();
        }
    }
}
