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
        List<String> told = new ArrayList<>();
        OrderedNotices notices =
                new OrderedNotices(time.newNode(), (channel, height) -> told.add(channel + " " + height));

        for (int i = 0; i < 1000; i++) {
            notices.accept(BUSY, i);
            time.runFor(Duration.ofNanos(1000));
        }
        notices.accept(QUIET, 7);
        time.runFor(Duration.ofMinutes(1));
        assertThat(told).containsExactly("busy 0", "quiet 7", "busy 999");

        notices.accept(BUSY, 1000);
        time.runFor(Duration.ofNanos(1000));
        assertThat(told).hasSize(4);
    }
}
