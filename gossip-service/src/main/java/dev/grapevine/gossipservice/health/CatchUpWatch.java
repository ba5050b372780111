package dev.grapevine.gossipservice.health;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.state.lag.Heights;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the channels in which this peer is far behind. That keeps clients away if another peer of the organisation is ahead, or if this peer has
 * nothing to serve yet. So neither a burst nor the join of a long channel takes a whole organisation out of service. On the loop only.
 */
public final class CatchUpWatch {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** After so many looks without a backlog, a channel has learnt the others' heights. */
    private static final int SETTLED = 15;

    private final PeerNode node;

    private final Map<JoinedChannel, Watched> channels = new HashMap<>();
    private boolean hasServed;

    private static final class Watched {
        final Backlog behindAll = new Backlog();
        final Backlog behindOwn = new Backlog();
        Optional<HealthFinding> finding = Optional.empty();
        long height;
        int levelLooks;
    }

    public CatchUpWatch(PeerNode node) {
        this.node = node;
    }

    /** Call this once in each {@link #INTERVAL}. */
    public void look() {
        Map<JoinedChannel, List<ChannelPeer>> peers =
                node.channels().stream().collect(Collectors.toMap(channel -> channel, JoinedChannel::peers));
        channels.keySet().retainAll(peers.keySet());
        // A peer that trails in another channel may be unready itself, so it cannot take this peer's clients.
        Set<PkiId> trailing = new HashSet<>();
        peers.forEach((channel, others) -> others.stream()
                .filter(peer ->
                        Heights.isFar(peer.ledgerHeight(), channel.ledger().height(), true))
                .forEach(peer -> trailing.add(peer.pkiId())));
        peers.forEach((channel, others) -> look(
                channel,
                channel.state().heights(),
                announced(
                        channel.gossip().wholePeers(),
                        peer -> peer.organisation().equals(node.organisation()) && !trailing.contains(peer.pkiId()))));
    }

    private void look(JoinedChannel channel, Heights heights, long own) {
        Watched watched = channels.computeIfAbsent(channel, first -> new Watched());
        long height = heights.durable();
        boolean isBehindOwn = watched.behindOwn.look(height, own);
        if (watched.behindAll.look(heights) || isBehindOwn) {
            HealthFinding finding = Problem.CATCHING_UP.in(
                    channel.id(),
                    "is catching up: it is at height " + height
                            + (isBehindOwn || heights.channel() == heights.known()
                                    ? " while other peers are at "
                                    : " while the ordering service has reached ")
                            + Long.toUnsignedString(isBehindOwn ? own : heights.known()));
            watched.finding = Optional.of(isBehindOwn || !hasServed ? finding : finding.tolerated(finding.severity()));
            watched.levelLooks = 0;
        } else {
            watched.finding = Optional.empty();
            // Without other peers, only a pause between blocks suggests that this peer has them all.
            boolean isLevel = heights.channel() != 0 || (height > 1 && height == watched.height);
            hasServed = hasServed || (isLevel && ++watched.levelLooks == SETTLED);
        }
        watched.height = height;
    }

    /** The result of the last look. */
    public Optional<HealthFinding> finding(JoinedChannel channel) {
        return Optional.ofNullable(channels.get(channel)).flatMap(watched -> watched.finding);
    }

    private static long announced(List<ChannelPeer> peers, Predicate<ChannelPeer> counts) {
        return Heights.credible(
                peers.stream().filter(counts).map(ChannelPeer::ledgerHeight).toList());
    }
}
