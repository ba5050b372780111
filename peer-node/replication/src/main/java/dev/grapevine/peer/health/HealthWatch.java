package dev.grapevine.peer.health;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.Heights;
import dev.grapevine.state.Lag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Looks at a peer every few seconds, since some of what is wrong shows only over time. On the loop.
 */
public final class HealthWatch {
    private final Scheduler loop;
    private final PeerNode node;
    private Map<ChannelId, ChannelProgress> progress = Map.of();
    private Map<ChannelId, CommitWait> waits = Map.of();

    public HealthWatch(Scheduler loop, PeerNode node) {
        this.loop = loop;
        this.node = node;
    }

    /** Looks from now on until the loop ends. */
    public void start() {
        look();
        loop.every(ChannelProgress.INTERVAL, this::look);
    }

    private void look() {
        Map<ChannelId, ChannelProgress> next = new TreeMap<>();
        Map<ChannelId, CommitWait> nextWaits = new TreeMap<>();
        for (JoinedChannel channel : node.channels()) {
            ChannelProgress before = progress.getOrDefault(channel.id(), ChannelProgress.NONE);
            next.put(channel.id(), before.next(channel.ledger().height(), known(channel)));
            nextWaits.put(
                    channel.id(),
                    waitOf(channel)
                            .next(channel.ledger().height(), channel.blocks().hasWaitingBlocks()));
        }
        progress = next;
        waits = nextWaits;
    }

    private CommitWait waitOf(JoinedChannel channel) {
        return waits.getOrDefault(channel.id(), CommitWait.NONE);
    }

    private Optional<String> stall(JoinedChannel channel) {
        return Optional.of(waitOf(channel))
                .filter(wait ->
                        wait.isTooLong() && wait.height() == channel.ledger().height())
                .map(wait -> "block " + Long.toUnsignedString(wait.height()) + " has waited for "
                        + wait.duration().toSeconds() + " seconds"
                        + channel.ledger()
                                .activity()
                                .map(activity -> ", and the committing thread is " + activity)
                                .orElse(""));
    }

    /** How many blocks of a channel exist, by proof or because enough others say so. */
    private static long known(JoinedChannel channel) {
        long announced = Heights.credible(
                channel.peers().stream().map(ChannelPeer::ledgerHeight).toList());
        return Long.compareUnsigned(announced, channel.provenEnd()) > 0 ? announced : channel.provenEnd();
    }

    /** The facts by which the health of the channels that run is judged. */
    public List<ChannelFacts> facts() {
        return node.channels().stream()
                .map(channel -> new ChannelFacts(
                        channel.id(),
                        channel.haltReason(),
                        channel.agreement().fork(),
                        channel.settings().maintenance(),
                        progress.getOrDefault(channel.id(), ChannelProgress.NONE),
                        channel.lag() == Lag.UNSERVED,
                        stall(channel),
                        channel.heapNeed()))
                .toList();
    }
}
