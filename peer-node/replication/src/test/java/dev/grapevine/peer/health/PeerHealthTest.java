package dev.grapevine.peer.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerHealthTest {
    private static final ChannelId LAB = new ChannelId("lab");
    private static final ChannelProgress MOVING = ChannelProgress.NONE.next(5, 5);
    private static final ChannelProgress STILL = new ChannelProgress(5, 9, 36, 9, 4, 36);
    private static final ChannelProgress SLOW = new ChannelProgress(50, 9000, 0, 80, 30, 500);

    private static List<FailedCheck> channel(Optional<String> halted, ChannelProgress progress) {
        return PeerHealth.judge(
                ChannelFaults.NONE, List.of(new ChannelFacts(LAB, halted, Optional.empty(), false, progress)));
    }

    private static FailedCheck only(List<FailedCheck> failures) {
        assertThat(failures).hasSize(1);
        FailedCheck failure = failures.get(0);
        assertThat(failure.remedy()).as("a sentence that says what to do").matches("[A-Z/].*\\.");
        return failure;
    }

    @Test
    void findsNothingWhereAllIsWell() {
        assertThat(channel(Optional.empty(), MOVING)).isEmpty();
    }

    @Test
    void namesChannelsThatDoNotRun() {
        Map<ChannelId, String> lab = Map.of(LAB, "why");

        assertThat(reason(new ChannelFaults(lab, Map.of(), Map.of(), Map.of()))).isEqualTo("could not be joined: why");
        assertThat(reason(new ChannelFaults(Map.of(), lab, Map.of(), Map.of()))).isEqualTo("cannot be opened: why");
        assertThat(reason(new ChannelFaults(Map.of(), Map.of(), Map.of(), lab))).isEqualTo("cannot be written: why");
        assertThat(reason(new ChannelFaults(Map.of(), Map.of(), lab, Map.of())))
                .isEqualTo("excludes this peer in its configuration: why");
    }

    private static String reason(ChannelFaults faults) {
        FailedCheck failure = only(PeerHealth.judge(faults, List.of()));
        assertThat(failure.component()).isEqualTo("channel lab");
        return failure.reason();
    }

    @Test
    void namesTheChannelThatStandsStillAndHowFarOthersAre() {
        assertThat(only(channel(Optional.empty(), STILL)).reason())
                .isEqualTo("has been stalled for 3 minutes at height 5 while other nodes are at 9");
    }

    @Test
    void saysThatTheOrderingServiceIsInMaintenanceMode() {
        ChannelFacts maintained = new ChannelFacts(LAB, Optional.empty(), Optional.empty(), true, STILL);

        assertThat(only(PeerHealth.judge(ChannelFaults.NONE, List.of(maintained)))
                        .reason())
                .isEqualTo("gets no new blocks: its ordering service is in maintenance mode");
    }

    @Test
    void namesTheChannelThatFallsBehind() {
        assertThat(only(channel(Optional.empty(), SLOW)).reason())
                .isEqualTo("is falling behind: at height 50 while other nodes are at 9000");
    }

    @Test
    void saysOnceThatAHaltedChannelStandsStill() {
        assertThat(only(channel(Optional.of("a fork"), STILL)).reason()).isEqualTo("halted: a fork");
    }
}
