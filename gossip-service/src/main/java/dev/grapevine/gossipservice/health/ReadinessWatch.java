package dev.grapevine.gossipservice.health;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Applies the {@link ReadinessRules} to what the siblings announce, and announces the result to them. On the loop only. */
public final class ReadinessWatch {
    private final PeerNode node;
    private final List<String> ignored;
    private final Predicate<ChannelId> isNew;
    private final WarmUpHold warmUp;
    private boolean isReady;

    /**
     * @param ignored the channels that the peer only replicates
     * @param isNew whether a channel is in its first catch-up
     */
    public ReadinessWatch(PeerNode node, List<String> ignored, Predicate<ChannelId> isNew, WarmUpHold warmUp) {
        this.node = node;
        this.ignored = ignored;
        this.isNew = isNew;
        this.warmUp = warmUp;
    }

    /** Takes all findings of the node, and returns them with their final effect on its readiness. */
    public List<HealthFinding> weigh(List<HealthFinding> findings) {
        Map<String, Long> heights = new HashMap<>();
        served().forEach(channel ->
                heights.put(channel.id().name(), channel.ledger().height()));
        ReadinessRules rules = new ReadinessRules(findings, heights);
        List<HealthFinding> weighed = new ArrayList<>(rules.weigh(this::siblings));
        warmUp.review(() -> rules.hasSubstitute(siblings())).ifPresent(weighed::add);
        isReady = weighed.stream().noneMatch(HealthFinding::unready);
        if (isReady) {
            warmUp.release();
        }
        for (JoinedChannel channel : node.channels()) {
            channel.gossip().roles().announce(rules.standing(channel.id().name(), isReady, isNew.test(channel.id())));
        }
        return weighed;
    }

    /** Tells the other gateways that this peer is not ready, before the first check of its findings does. */
    public void announceStart() {
        weigh(List.of(Problem.STARTING.of("peer", "is starting")));
    }

    public WarmUpHold warmUp() {
        return warmUp;
    }

    public boolean isReady() {
        return isReady;
    }

    /** Whether this peer is the only ready one among several of its organisation. */
    public boolean isLastReady() {
        boolean isAnyOffline = node.departures().all().stream()
                .anyMatch(gone -> gone.organisation().equals(node.organisation()));
        return isReady && !served().isEmpty() && ReadinessRules.isLastReady(siblings(), isAnyOffline);
    }

    private List<JoinedChannel> served() {
        return node.channels().stream()
                .filter(channel -> !ignored.contains(channel.id().name()))
                .toList();
    }

    private List<Sibling> siblings() {
        Map<PkiId, Map<String, Sibling.InChannel>> announced = new HashMap<>();
        for (JoinedChannel channel : served()) {
            for (ChannelPeer peer : channel.gossip().wholePeers()) {
                if (peer.organisation().equals(node.organisation())) {
                    announced
                            .computeIfAbsent(peer.pkiId(), first -> new HashMap<>())
                            .put(
                                    channel.id().name(),
                                    new Sibling.InChannel(
                                            peer.ledgerHeight(),
                                            channel.gossip().roles().standingOf(peer.pkiId())));
                }
            }
        }
        return announced.values().stream().map(Sibling::new).toList();
    }
}
