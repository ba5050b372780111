package dev.grapevine.gossipservice.health;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.gossipservice.replication.SupplyReport;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.ChannelFault;
import dev.grapevine.state.Lag;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Reports the conditions that replication detects. It looks every few seconds, since some of them show only over time. On the loop. */
public final class HealthWatch {
    private final Scheduler loop;
    private final PeerNode node;
    private final Function<ChannelId, Optional<ChannelFault.Sink>> conditions;
    private Map<ChannelId, ChannelProgress> progress = Map.of();
    private Map<ChannelId, CommitWait> waits = Map.of();

    /** The channels whose height has not changed between the last two looks. */
    private Set<ChannelId> idle = Set.of();

    /** @param conditions finds those of a channel's open ledger */
    public HealthWatch(Scheduler loop, PeerNode node, Function<ChannelId, Optional<ChannelFault.Sink>> conditions) {
        this.conditions = conditions;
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
        Set<ChannelId> nextIdle = new TreeSet<>();
        for (JoinedChannel channel : node.channels()) {
            ChannelProgress before = progress.getOrDefault(channel.id(), ChannelProgress.NONE);
            next.put(channel.id(), before.next(channel.state().heights()));
            if (before.height() == channel.state().heights().durable()) {
                nextIdle.add(channel.id());
            }
            nextWaits.put(
                    channel.id(),
                    waitOf(channel)
                            .next(channel.ledger().height(), channel.blocks().hasWaitingBlocks()));
        }
        progress = next;
        waits = nextWaits;
        idle = nextIdle;
        report();
    }

    private CommitWait waitOf(JoinedChannel channel) {
        return waits.getOrDefault(channel.id(), CommitWait.NONE);
    }

    /** Orderers send the blocks of a maintenance only after its end, so a configuration counts only if the chain stays at it. */
    private boolean isInMaintenance(JoinedChannel channel) {
        long restingAt =
                progress.getOrDefault(channel.id(), ChannelProgress.NONE).height();
        return channel.settings().maintenance()
                && idle.contains(channel.id())
                && channel.settings().block() < restingAt;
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

    /** Brings the conditions of all running channels up to date. */
    public void report() {
        node.channels().forEach(channel -> conditions.apply(channel.id()).ifPresent(of -> report(channel, of)));
    }

    private static Optional<String> detour(SupplyReport supply) {
        return switch (supply.state()) {
            case BYPASSED -> Optional.of("its blocks and submissions pass through other peers of its organisation");
            case UNCERTAIN -> Optional.of("it depends on peers that do not announce whether they reach one");
            case SOUND, DEGRADED, CUT_OFF, LEADERLESS -> Optional.empty();
        };
    }

    private void report(JoinedChannel channel, ChannelFault.Sink to) {
        SupplyReport supply = channel.supply().report();
        to.set(ChannelFault.NO_ORDERER, detour(supply).map(detour -> supply.ordererFailures() + "; " + detour));
        new ChannelFacts(
                        channel.blocks().haltReason(),
                        stall(channel),
                        isInMaintenance(channel),
                        channel.state().lag() == Lag.UNSERVED,
                        progress.getOrDefault(channel.id(), ChannelProgress.NONE),
                        channel.heapNeed())
                .reportTo(to);
    }
}
