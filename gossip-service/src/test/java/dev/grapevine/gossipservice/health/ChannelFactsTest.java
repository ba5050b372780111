package dev.grapevine.gossipservice.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.ChannelFault;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChannelFactsTest {
    private static final ChannelProgress MOVING = ChannelProgress.NONE.next(5, 5);
    private static final ChannelProgress STILL = new ChannelProgress(5, 9, 36, 9, 4, 36);
    private static final ChannelProgress SLOW = new ChannelProgress(50, 9000, 0, 80, 30, 500);

    private final Map<ChannelFault, Optional<String>> faults = new EnumMap<>(ChannelFault.class);

    private List<String> reasons(Optional<String> halted, boolean maintenance, ChannelProgress progress) {
        new ChannelFacts(halted, Optional.empty(), maintenance, false, progress, Optional.empty())
                .reportTo(faults::put);
        return faults.entrySet().stream()
                .flatMap(fault ->
                        fault
                                .getValue()
                                .map(detail -> fault.getKey()
                                        .in(new ChannelId("lab"), detail)
                                        .reason())
                                .stream())
                .toList();
    }

    @Test
    void namesTheChannelThatStandsStillUntilItMovesAgain() {
        assertThat(reasons(Optional.empty(), false, STILL))
                .containsExactly(
                        "is stalled: it has had no block for 3 minutes at height 5 while other nodes are at 9");
        assertThat(reasons(Optional.empty(), false, MOVING)).isEmpty();
    }

    @Test
    void saysThatTheOrderingServiceIsInMaintenanceMode() {
        assertThat(reasons(Optional.empty(), true, STILL))
                .containsExactly("gets no new blocks: its ordering service is in maintenance mode");
    }

    @Test
    void namesTheChannelThatFallsBehind() {
        assertThat(reasons(Optional.empty(), false, SLOW))
                .containsExactly("is falling behind: at height 50 while other nodes are at 9000");
    }

    @Test
    void saysOnceThatAHaltedChannelStandsStill() {
        assertThat(reasons(Optional.of("a fork"), false, STILL)).containsExactly("halted: a fork");
    }
}
