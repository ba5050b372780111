package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderedNoticesTest {
    private static final ChannelId BUSY = new ChannelId("busy");
    private static final ChannelId QUIET = new ChannelId("quiet");

    @Test
    void aBurstIsReportedAtItsStartAndAfterItsEnd() {
        VirtualTime time = new VirtualTime(1);
        List<ChannelId> told = new ArrayList<>();
        OrderedNotices notices = new OrderedNotices(time.newNode(), told::add);

        for (int i = 0; i < 1000; i++) {
            notices.accept(BUSY);
            time.runFor(Duration.ofNanos(1000));
        }
        notices.accept(QUIET);
        time.runFor(Duration.ofMinutes(1));
        assertThat(told).containsExactly(BUSY, QUIET, BUSY);

        notices.accept(BUSY);
        time.runFor(Duration.ofNanos(1000));
        assertThat(told).hasSize(4);
    }
}
