package dev.grapevine.peer.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.gossipservice.health.ReadinessRules;
import dev.grapevine.gossipservice.health.Sibling;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every finding that affects readiness in each situation, as the table in probes.md states them. */
class ReadinessRulesTest {
    private static final Map<String, Long> BOTH = Map.of("a", 500L, "b", 500L);

    /** Whether a peer with the finding in channel a is ready (+) in each {@link Situation}. */
    private static final Map<String, String> TABLE = Map.of(
            "- - - - - - - - - - -",
            "starting stopping not_running unresponsive threads_busy threads_blocked key_unavailable data_unwritable"
                    + " certificate_expired service_name_lost rolled_back forked setting_up data_incomplete",
            "- + + - + + + + - - +",
            "join_failed setup_failed closed damaged unwritable not_committing validating importing recovering_history validation_stopped restored",
            "- + + - + + + + + - +",
            "excluded halted unserved stalled falling_behind catching_up",
            "+ + + - + + + + + - +",
            "maintenance internal_error");

    private enum Situation {
        ALL_SHARE_IT_IN_THEIR_ONLY_CHANNEL,
        ALL_SHARE_IT_IN_ONE_OF_TWO_CHANNELS,
        NO_SIBLING,
        SIBLING_IS_SOUND,
        SIBLING_IS_STOPPING,
        SIBLING_HAS_IT_IN_THE_OTHER_CHANNEL,
        SIBLING_LACKS_THIS_CHANNEL,
        SIBLING_LACKS_THE_OTHER_CHANNEL,
        GO_PEER_IS_LEVEL,
        GO_PEER_IS_AHEAD,
        GO_PEER_IS_AHEAD_BUT_TRAILS_IN_THE_OTHER_CHANNEL
    }

    private record Peer(Map<String, Long> heights, List<HealthFinding> findings) {
        Peer(Map<String, Long> heights, HealthFinding... findings) {
            this(heights, List.of(findings));
        }

        boolean isReadyBeside(Sibling... siblings) {
            return new ReadinessRules(findings, heights)
                    .weigh(() -> List.of(siblings)).stream().noneMatch(HealthFinding::unready);
        }

        Sibling announced() {
            ReadinessRules rules = new ReadinessRules(findings, heights);
            Map<String, Sibling.InChannel> channels = new HashMap<>();
            heights.forEach((channel, height) -> channels.put(
                    channel,
                    new Sibling.InChannel(height, Optional.of(rules.standing(channel, isReadyBeside(), false)))));
            return new Sibling(channels);
        }
    }

    /** A gossip service announces as little. */
    private static Sibling goPeer(long a, long b) {
        return new Sibling(Map.of(
                "a", new Sibling.InChannel(a, Optional.empty()), "b", new Sibling.InChannel(b, Optional.empty())));
    }

    private static Stream<HealthFinding> unreadyIn(String name) {
        ChannelId channel = new ChannelId(name);
        return Stream.concat(
                        Stream.of(Problem.values()).map(problem -> problem.in(channel, "")),
                        Stream.of(Condition.values())
                                .flatMap(condition ->
                                        new ActiveCondition(channel, condition, "", false).toFinding().stream()))
                .filter(HealthFinding::unready);
    }

    static Stream<String> names() {
        return unreadyIn("a").map(HealthFinding::name);
    }

    private static HealthFinding finding(String name, String channel) {
        return unreadyIn(channel)
                .filter(finding -> finding.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private static boolean isReady(String name, Situation situation) {
        Peer peer = new Peer(BOTH, finding(name, "a"));
        Peer single = new Peer(Map.of("a", 500L), finding(name, "a"));
        return switch (situation) {
            case ALL_SHARE_IT_IN_THEIR_ONLY_CHANNEL -> single.isReadyBeside(single.announced());
            case ALL_SHARE_IT_IN_ONE_OF_TWO_CHANNELS -> peer.isReadyBeside(peer.announced(), peer.announced());
            case NO_SIBLING -> peer.isReadyBeside();
            case SIBLING_IS_SOUND -> peer.isReadyBeside(peer.announced(), new Peer(BOTH).announced());
            case SIBLING_IS_STOPPING -> peer.isReadyBeside(new Peer(BOTH, Problem.STOPPING.of("peer", "")).announced());
            case SIBLING_HAS_IT_IN_THE_OTHER_CHANNEL ->
                peer.isReadyBeside(new Peer(BOTH, finding(name, "b")).announced());
            case SIBLING_LACKS_THIS_CHANNEL -> peer.isReadyBeside(new Peer(Map.of("b", 500L)).announced());
            case SIBLING_LACKS_THE_OTHER_CHANNEL -> peer.isReadyBeside(new Peer(Map.of("a", 500L)).announced());
            case GO_PEER_IS_LEVEL -> peer.isReadyBeside(goPeer(500, 500));
            case GO_PEER_IS_AHEAD -> peer.isReadyBeside(goPeer(501, 499));
            case GO_PEER_IS_AHEAD_BUT_TRAILS_IN_THE_OTHER_CHANNEL -> peer.isReadyBeside(goPeer(501, 1));
        };
    }

    @ParameterizedTest
    @MethodSource("names")
    void followsTheTableAndIsInTheManual(String name) {
        String row = Stream.of(Situation.values())
                .map(situation -> isReady(name, situation) ? "+" : "-")
                .collect(Collectors.joining(" "));

        assertThat(TABLE.getOrDefault(row, "").split(" ")).as(row).contains(name);
        assertThat(Checkout.path("docs/operate/probes.md")).content().contains("`" + name + "`");
    }

    @Test
    void aFaultOutsideTheOpenChannelsIsComparedByTheCount() {
        Map<String, Long> open = Map.of("b", 500L);
        for (HealthFinding fault : List.of(finding("closed", "a"), Problem.INTERNAL_ERROR.of("peer", ""))) {
            Peer peer = new Peer(open, fault);
            assertThat(peer.isReadyBeside(peer.announced())).isTrue();
            assertThat(peer.isReadyBeside(new Peer(open).announced())).isFalse();
        }
    }

    @Test
    void onlyAnAnnouncedReadinessReleasesTheLastReadyPeer() {
        Sibling starting = new Peer(BOTH, Problem.STARTING.of("peer", "")).announced();

        assertThat(ReadinessRules.isLastReady(List.of(goPeer(1, 1)), false)).isFalse();
        assertThat(ReadinessRules.isLastReady(List.of(goPeer(1, 1)), true)).isTrue();
        assertThat(ReadinessRules.isLastReady(List.of(starting), false)).isTrue();
        assertThat(ReadinessRules.isLastReady(List.of(starting, new Peer(BOTH).announced()), true))
                .isFalse();
    }

    @Test
    void aBurstInOneChannelDoesNotChangeTheEffectOfAFaultInAnother() {
        HealthFinding burst = finding("catching_up", "b").tolerated(Severity.NOTE);
        Peer fastest = new Peer(BOTH, finding("excluded", "a"), burst);
        Sibling busy = new Peer(BOTH, burst).announced();

        assertThat(List.of(
                        fastest.isReadyBeside(fastest.announced()),
                        new Peer(BOTH, finding("damaged", "a")).isReadyBeside(busy),
                        new Peer(BOTH, finding("catching_up", "b")).isReadyBeside(busy)))
                .containsExactly(true, false, false);
    }

    @Test
    void peersThatShareAFaultDoNotAllGiveWayToAGoPeer() {
        for (String name : List.of("validation_stopped", "closed", "halted")) {
            Peer peer = new Peer(BOTH, finding(name, "a"));

            assertThat(peer.isReadyBeside(peer.announced(), goPeer(600, 500)))
                    .as(name)
                    .isTrue();
        }
    }

    @Test
    void onlyAReadySiblingWithAllChannelsIsASubstitute() {
        ReadinessRules rules = new ReadinessRules(List.of(), BOTH);

        assertThat(rules.hasSubstitute(List.of(new Peer(BOTH).announced()))).isTrue();
        assertThat(rules.hasSubstitute(List.of(
                        goPeer(500, 500),
                        new Peer(BOTH, Problem.STARTING.of("peer", "")).announced(),
                        new Peer(BOTH, finding("halted", "a")).announced(),
                        new Peer(Map.of("a", 500L)).announced())))
                .isFalse();
    }

    @Test
    void gatewaysAvoidAFaultyPeerOnlyInItsFaultyChannel() {
        ReadinessRules faulty = new ReadinessRules(List.of(finding("halted", "a")), BOTH);
        ReadinessRules starting = new ReadinessRules(List.of(Problem.STARTING.of("peer", "")), BOTH);

        assertThat(faulty.standing("a", false, false).isBetterAvoided()).isTrue();
        assertThat(faulty.standing("b", false, false).isBetterAvoided()).isFalse();
        assertThat(starting.standing("b", false, false).isBetterAvoided()).isTrue();
    }
}
