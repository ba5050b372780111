package dev.grapevine.discovery.liveness;

import static dev.grapevine.discovery.liveness.Peers.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FalseAlarmsTest {
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final List<String> log = new ArrayList<>();
    private final FalseAlarms alarms = new FalseAlarms(loop, log::add);

    @Test
    void aThousandGiveOneLineWhenTheyAreOver() {
        for (int i = 0; i < 1000; i++) {
            int accused = i % 2;
            loop.schedule(Duration.ofMillis(40L * i), () -> alarms.add(peer(accused)));
        }

        time.runFor(Duration.ofSeconds(45));
        assertThat(log).isEmpty();

        time.runFor(Duration.ofSeconds(45));
        assertThat(log)
                .singleElement()
                .asString()
                .contains("1000 were refuted within 40 s", peer(0).toString(), peer(1).toString());
    }
}
