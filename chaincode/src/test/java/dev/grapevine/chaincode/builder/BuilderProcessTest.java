package dev.grapevine.chaincode.builder;

import static dev.grapevine.node.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class BuilderProcessTest {
    @Test
    void aProcessThatHasExitedIsNotWaitedForEvenIfNobodyReapsIt() throws IOException {
        Process parent = new ProcessBuilder("/bin/sh", "-c", "sleep 600 & exec sleep 600").start();
        try {
            // The shell might still reap its child, but sleep never does.
            eventually(() -> assertThat(parent.info().commandLine().orElse(""))
                    .doesNotContain("exec")
                    .endsWith("600"));
            ProcessHandle child = parent.children().findFirst().orElseThrow();
            eventually(() -> assertThat(BuilderProcess.isRunning(child)).isTrue());

            child.destroyForcibly();

            eventually(() -> assertThat(BuilderProcess.isRunning(child)).isFalse());
            assertThat(child.isAlive()).isTrue();
        } finally {
            parent.children().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly();
        }
    }
}
