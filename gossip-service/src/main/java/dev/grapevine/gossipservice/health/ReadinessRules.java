package dev.grapevine.gossipservice.health;

import dev.grapevine.channel.Standing;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.state.lag.Heights;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Decides which findings keep clients away. A peer is unready if a client is better off elsewhere, or would be misled here. It gives way only
 * to a ready sibling with fewer faults, so peers cannot all give way to each other.
 */
public final class ReadinessRules {
    private final List<HealthFinding> findings;
    private final Map<String, Long> heights;
    private final List<HealthFinding> faults;
    private final Set<String> sound;

    private enum Kind {
        /** The peer cannot serve any channel, or would mislead. */
        DECISIVE,
        /** This peer's copy of a channel is at fault, so a sibling that announces nothing is taken to be free of it. */
        LOCAL,
        /** The cause may lie in the channel or in the network, and so reach all peers. */
        COMMON,
        /** As {@link #COMMON}, but the peer's responses are still current. */
        HARMLESS;

        static Kind of(HealthFinding finding) {
            return switch (finding.name()) {
                case "join_failed",
                        "setup_failed",
                        "closed",
                        "damaged",
                        "unwritable",
                        "not_committing",
                        "validating",
                        "validation_stopped",
                        "restored",
                        "importing",
                        "recovering_history" -> LOCAL;
                case "excluded", "halted", "unserved", "stalled", "falling_behind", "catching_up" -> COMMON;
                case "maintenance", "internal_error" -> HARMLESS;
                default -> DECISIVE;
            };
        }
    }

    /** @param heights the open channels in which the peer serves clients, by their names */
    public ReadinessRules(List<HealthFinding> findings, Map<String, Long> heights) {
        this.findings = findings;
        this.heights = heights;
        this.faults = findings.stream().filter(ReadinessRules::isFault).toList();
        this.sound = new HashSet<>(heights.keySet());
        findings.stream()
                .filter(ReadinessRules::impairs)
                .map(HealthFinding::channel)
                .forEach(sound::remove);
    }

    private static boolean isFault(HealthFinding finding) {
        return finding.unready() && Kind.of(finding) != Kind.DECISIVE;
    }

    /** A backlog that leaves the peer ready does not count, because no sibling is further. */
    private static boolean impairs(HealthFinding finding) {
        return (finding.unready() && Kind.of(finding) != Kind.HARMLESS)
                || finding.name().equals(Problem.SETTING_UP.label());
    }

    /** Returns the findings, of which only those are still unready that keep clients away. */
    public List<HealthFinding> weigh(Supplier<List<Sibling>> siblings) {
        boolean servesNothing = sound.isEmpty() && faults.stream().anyMatch(ReadinessRules::impairs);
        if (faults.isEmpty() || servesNothing || hasBetter(siblings.get())) {
            return findings;
        }
        return findings.stream()
                .map(finding -> isFault(finding) ? finding.tolerated(finding.severity()) : finding)
                .toList();
    }

    /** A Go peer may be behind another load balancer, so peers that share a fault must not all give way to it. */
    private boolean hasBetter(List<Sibling> siblings) {
        return siblings.stream().anyMatch(Sibling::announcesStanding)
                ? siblings.stream().anyMatch(this::isBetter)
                : siblings.stream().anyMatch(this::seemsBetter);
    }

    private boolean isBetter(Sibling sibling) {
        int own = faultCount();
        // Nothing is heard in a channel that is not open here, so only the count tells about such a fault.
        return sibling.isReady()
                && sibling.standings().allMatch(standing -> standing.faults() < own)
                && sound.stream().allMatch(sibling::isSoundIn)
                && faults.stream()
                        .map(HealthFinding::channel)
                        .anyMatch(channel -> !heights.containsKey(channel) || sibling.isSoundIn(channel));
    }

    /**
     * Judges a Go peer or a gossip service by its heights. The sibling must keep up in the channels that are healthy
     * on this peer. In addition, the fault must be in this peer's own copy of a channel, or the sibling must be ahead
     * in the faulty channel.
     */
    private boolean seemsBetter(Sibling sibling) {
        return sound.stream()
                        .allMatch(channel -> compare(sibling, channel, (its, own) -> !Heights.isFar(its, own, false)))
                && faults.stream().anyMatch(fault -> seemsFreeOf(fault, sibling));
    }

    private boolean seemsFreeOf(HealthFinding fault, Sibling sibling) {
        return Kind.of(fault) == Kind.LOCAL
                ? !heights.containsKey(fault.channel())
                        || sibling.in(fault.channel()).isPresent()
                : compare(sibling, fault.channel(), (its, own) -> its > own);
    }

    private boolean compare(Sibling sibling, String channel, BiPredicate<Long, Long> itsAndOwnHeight) {
        return sibling.in(channel)
                .filter(its -> itsAndOwnHeight.test(its.height(), heights.getOrDefault(channel, 0L)))
                .isPresent();
    }

    /** Whether one ready sibling serves all channels of this peer. */
    public boolean hasSubstitute(List<Sibling> siblings) {
        return siblings.stream()
                .anyMatch(sibling ->
                        sibling.isReady() && heights.keySet().stream().allMatch(sibling::isSoundIn));
    }

    private int faultCount() {
        return (int) faults.stream().map(HealthFinding::channel).distinct().count();
    }

    /** Returns what the peer announces in a channel. */
    public Standing standing(String channel, boolean isReady, boolean isNew) {
        return new Standing(isReady, sound.contains(channel), isNew, faultCount());
    }

    /**
     * Whether a ready peer has siblings, and none of them could take its clients. Siblings that announce no standing may be behind another
     * load balancer, so they neither hold this peer nor release it.
     */
    public static boolean isLastReady(List<Sibling> live, boolean isAnyOffline) {
        return (isAnyOffline || live.stream().anyMatch(Sibling::announcesStanding))
                && live.stream().noneMatch(Sibling::isReady);
    }
}
