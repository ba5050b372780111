package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.gateway.ordering.OrderedTransaction;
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
                new OrderedNotices(time.newNode(), ordered -> told.add(ordered.channel() + " " + ordered.height()));

        for (int i = 0; i < 1000; i++) {
            notices.accept(new OrderedTransaction(BUSY, i, Duration.ZERO));
            time.runFor(Duration.ofNanos(1000));
        }
        notices.accept(new OrderedTransaction(QUIET, 7, Duration.ZERO));
        time.runFor(Duration.ofMinutes(1));
        assertThat(told).containsExactly("busy 0", "quiet 7", "busy 999");

        notices.accept(new OrderedTransaction(BUSY, 1000, Duration.ZERO));
        time.runFor(Duration.ofNanos(1000));
        assertThat(told).hasSize(4);
    }
}
