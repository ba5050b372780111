package dev.grapevine.laboratory.bench.rig;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cli.console.CommandFailure;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SitesTest {
    @Test
    void withoutANamespaceOfItsOwnTheDriverSaysWhatItNeeds() {
        Supervisor.Assignment shared = new Supervisor.Assignment(Path.of("unused"), false);
        Line line = new Line(Duration.ofMillis(100), 1000, 0);

        assertThatThrownBy(() -> new Sites(shared, line, 2, peer -> peer == 1))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("cannot create network namespaces", "VXLAN", "root or user namespaces");
    }
}
