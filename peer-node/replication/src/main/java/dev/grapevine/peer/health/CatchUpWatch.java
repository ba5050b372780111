package dev.grapevine.peer.health;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.state.Heights;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the channels in which this peer is far behind. That keeps clients away if another peer of the organisation is ahead, or if this peer has
 * nothing to serve yet. So neither a burst nor the join of a long channel takes a whole organisation out of service. On the loop only.
 */
public final class CatchUpWatch {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** After so many looks without a backlog, a channel has learnt the others' heights. */
    private static final int SETTLED = 15;

    private final PeerNode node;
    private final MspId organisation;
    private final Map<JoinedChannel, Watched> channels = new HashMap<>();
    private boolean hasServed;

    private static final class Watched {
        final Backlog behindAll = new Backlog();
        final Backlog behindOwn = new Backlog();
        int levelLooks;
    }

    public CatchUpWatch(PeerNode node, MspId organisation) {
        this.node = node;
        this.organisation = organisation;
    }

    /** Call this once in each {@link #INTERVAL}. */
    public void look() {
        channels.keySet().retainAll(Set.copyOf(node.channels()));
        for (JoinedChannel channel : node.channels()) {
            Watched watched = watched(channel);
            watched.behindAll.look(announced(channel, peer -> true));
            watched.behindOwn.look(announced(channel, this::isOurs));
            watched.levelLooks = finding(channel).isPresent() ? 0 : Math.min(SETTLED, watched.levelLooks + 1);
            hasServed |= watched.levelLooks == SETTLED;
        }
    }

    public Optional<HealthFinding> finding(JoinedChannel channel) {
        long height = channel.ledger().height();
        long all = announced(channel, peer -> true);
        long own = announced(channel, this::isOurs);
        boolean isBehindOwn = watched(channel).behindOwn.isFar(height, own);
        if (!watched(channel).behindAll.isFar(height, all) && !isBehindOwn) {
            return Optional.empty();
        }
        HealthFinding finding = Problem.CATCHING_UP.in(
                channel.id(),
                "is catching up: it is at height " + height + " while other peers are at "
                        + Long.toUnsignedString(isBehindOwn ? own : all));
        return Optional.of(isBehindOwn || !hasServed ? finding : finding.tolerated(finding.severity()));
    }

    private Watched watched(JoinedChannel channel) {
        return channels.computeIfAbsent(channel, first -> new Watched());
    }

    private boolean isOurs(ChannelPeer peer) {
        return peer.organisation().equals(organisation);
    }

    private static long announced(JoinedChannel channel, Predicate<ChannelPeer> counts) {
        return Heights.credible(channel.peers().stream()
                .filter(counts)
                .map(ChannelPeer::ledgerHeight)
                .toList());
    }
}
