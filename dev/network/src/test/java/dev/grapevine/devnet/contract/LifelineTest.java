package dev.grapevine.devnet.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LifelineTest {
    @Test
    void aProcessIsKilledWhenItsInputEnds() throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(Lifeline.around(List.of("sh", "-c", "echo running; exec sleep 100"))).start();
        assertThat(process.inputReader().readLine()).isEqualTo("running");

        process.getOutputStream().close();

        assertThat(process.waitFor()).isEqualTo(128 + 9);
    }

    @Test
    void aProcessKeepsItsArgumentsOutputAndStatus() throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(Lifeline.around(List.of("sh", "-c", "cat; echo \"$0\"; exit 3", "a  $b"))).start();

        assertThat(process.getInputStream()).hasContent("a  $b\n");
        assertThat(process.waitFor()).isEqualTo(3);
    }
}
