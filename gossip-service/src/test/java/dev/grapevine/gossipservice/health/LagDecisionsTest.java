package dev.grapevine.gossipservice.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.state.lag.Heights;
import dev.grapevine.state.lag.OrganisationLag;
import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** All decisions about lag, side by side, after the same two minutes of a channel's heights. */
class LagDecisionsTest {
    private static Arguments row(String situation, LongFunction<Heights> bySecond, String... decisions) {
        return Arguments.of(situation, bySecond, List.of(decisions));
    }

    static Stream<Arguments> situations() {
        return Stream.of(
                row("an idle channel", s -> new Heights(9, 9, 9, 9, 9)),
                row("stale announcements", s -> new Heights(50 * s, 50 * s, 50 * s, 40 * s, 40 * s)),
                row(
                        "a burst",
                        s -> s < 119 ? new Heights(9, 9, 9, 9, 9) : new Heights(500, 20, 500, 20, 20),
                        "forwards",
                        "setting_up"),
                row("a slow ledger", s -> new Heights(900, s, 900, 900, 900), "forwards", "catching_up", "setting_up"),
                row(
                        "a lone peer's slow ledger",
                        s -> new Heights(900, s, 900, 0, 0),
                        "forwards",
                        "catching_up",
                        "setting_up"),
                row(
                        "a slow link",
                        s -> new Heights(s, s, s, 900, 900),
                        "forwards",
                        "trails",
                        "catching_up",
                        "setting_up"),
                row(
                        "a lagging organisation",
                        s -> new Heights(s, s, s, s, 900),
                        "forwards",
                        "catching_up",
                        "setting_up"),
                row(
                        "withheld blocks",
                        s -> new Heights(9, 9, 900, 9, 9),
                        "forwards",
                        "catching_up",
                        "stalled",
                        "setting_up"),
                row("one missing block", s -> new Heights(9, 9, 9, 10, 10), "trails", "stalled", "setting_up"),
                row(
                        "less than half of the way back",
                        s -> new Heights(180, s, 180, 180, 180),
                        "forwards",
                        "catching_up",
                        "setting_up"),
                row("more than half of the way back", s -> new Heights(160, s, 160, 160, 160), "setting_up"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("situations")
    void theDecisionsAgree(String situation, LongFunction<Heights> bySecond, List<String> expected) {
        OrganisationLag organisation = new OrganisationLag();
        Backlog backlog = new Backlog();
        FirstCatchUp first = new FirstCatchUp(() -> Instant.EPOCH);
        ChannelProgress progress = ChannelProgress.NONE;
        List<String> decisions = List.of();
        for (long second = 1; second <= 120; second++) {
            Heights heights = bySecond.apply(second);
            organisation.look(heights.received(), heights.organisation());
            progress = second % ChannelProgress.INTERVAL.toSeconds() == 0 ? progress.next(heights) : progress;
            decisions = Stream.of(
                            heights.isFarBehind(decisions.contains("forwards")) ? "forwards" : "",
                            organisation.isTrailing() ? "trails" : "",
                            backlog.look(heights) ? "catching_up" : "",
                            progress.standsStill() ? "stalled" : "",
                            first.look(true, heights).isPresent() ? "setting_up" : "")
                    .filter(decision -> !decision.isEmpty())
                    .toList();
            if (decisions.contains("catching_up")) {
                assertThat(decisions).as("after %d s", second).contains("forwards");
            }
        }
        assertThat(decisions).as(situation).isEqualTo(expected);
    }
}
