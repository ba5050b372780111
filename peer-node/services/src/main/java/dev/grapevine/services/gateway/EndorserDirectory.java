package dev.grapevine.services.gateway;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.state.lag.Heights;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the peers of a channel that can be asked to run chaincodes. Safe from any thread.
 *
 * <p>An unready Grapevine peer is ranked as if it were 100 blocks behind, unless its fault is in another channel. Nodes
 * that have failed in the last minute come last, unless gossip has seen them return.
 */
final class EndorserDirectory {
    /** The heights of peers are seconds old anyway, and each look at the loop costs two thread switches and a pass over all peers. */
    private static final Duration MEMORY = Duration.ofMillis(100);

    /** A lookup is shared from its start. Under load, a task that stored its result would wait longer for a thread than the result stays fresh. */
    private record Seen(CompletableFuture<List<VisiblePeer>> peers, Instant time) {
        boolean isFreshAt(Instant now) {
            return !now.isBefore(time) && now.isBefore(time.plus(MEMORY)) && !peers.isCompletedExceptionally();
        }
    }

    /** A peer that is unready and without chaincodes for longer is neither stopping nor starting. */
    private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(1);

    private record Absence(Set<PkiId> peers, Instant since) {}

    private final Map<ChannelId, Absence> absences = new ConcurrentHashMap<>();
    private final VisiblePeers peers;
    private final LocalEndorser own;
    private final Connections connections;
    private final Clock clock;
    private final Consumer<PkiId> endorserAway;
    private final Map<ChannelId, Seen> seen = new ConcurrentHashMap<>();

    /** @param endorserAway is told of each peer that has just become unready and without chaincodes, which is how a peer stops and starts */
    EndorserDirectory(
            VisiblePeers peers, LocalEndorser own, Connections connections, Clock clock, Consumer<PkiId> endorserAway) {
        this.endorserAway = endorserAway;
        this.peers = peers;
        this.own = own;
        this.connections = connections;
        this.clock = clock;
    }

    /**
     * The endorsers in the order in which they are to be asked: this peer, then the highest and of those the nearest, but last the peers that have just failed.
     *
     * @param executor goes on with the endorsers, which the loop must not
     */
    CompletableFuture<List<VisiblePeer>> of(ServedChannel channel, Executor executor) {
        Seen last = seen.get(channel.id());
        if (last == null || !last.isFreshAt(clock.instant())) {
            return refresh(channel, executor);
        }
        return last.peers().isDone()
                ? last.peers().thenApply(visible -> sort(visible, channel))
                : last.peers().thenApplyAsync(visible -> sort(visible, channel), executor);
    }

    /** Returns the endorsers as {@link #of} does, without the cache. */
    CompletableFuture<List<VisiblePeer>> refresh(ServedChannel channel, Executor executor) {
        return lookUp(channel.id()).thenApplyAsync(visible -> sort(visible, channel), executor);
    }

    private CompletableFuture<List<VisiblePeer>> lookUp(ChannelId channel) {
        Instant now = clock.instant();
        CompletableFuture<List<VisiblePeer>> visible = peers.inChannel(channel);
        seen.values().removeIf(old -> !old.isFreshAt(now));
        seen.put(channel, new Seen(visible, now));
        return visible;
    }

    /** Empties the cache, because the membership has changed. */
    void invalidate() {
        seen.clear();
        absences.clear();
    }

    private List<VisiblePeer> sort(List<VisiblePeer> visible, ServedChannel channel) {
        noteAbsences(visible, channel.id());
        List<VisiblePeer> endorsers = new ArrayList<>(visible);
        endorsers.removeIf(peer -> own.is(peer) || !canBeAsked(peer, channel.config()));
        connections.times().sort(endorsers, VisiblePeer::address);
        endorsers.sort(Comparator.comparing(EndorserDirectory::rank, Long::compareUnsigned)
                .reversed());
        VisiblePeer self = own.in(channel);
        if (!self.chaincodes().isEmpty()) {
            endorsers.add(0, self);
        }
        return connections.failures().last(endorsers, VisiblePeer::address);
    }

    private void noteAbsences(List<VisiblePeer> visible, ChannelId channel) {
        Set<PkiId> away = visible.stream()
                .filter(peer -> peer.isUnready() && peer.chaincodes().isEmpty())
                .map(VisiblePeer::pkiId)
                .collect(Collectors.toSet());
        if (away.isEmpty()) {
            absences.remove(channel);
            return;
        }
        Instant now = clock.instant();
        Absence absence = absences.merge(
                channel, new Absence(away, now), (known, fresh) -> known.peers().equals(away) ? known : fresh);
        if (now.isBefore(absence.since().plus(LONGEST_ABSENCE))) {
            away.forEach(endorserAway);
        }
    }

    /** An unready peer is cold, stopping or at fault, but still better than one that is far behind it. */
    private static long rank(VisiblePeer peer) {
        return peer.height() + (peer.isUnready() ? 0 : Heights.FAR);
    }

    /** A peer of Grapevine that announces no chaincode is of a release that runs none. */
    private static boolean canBeAsked(VisiblePeer peer, ChannelConfig config) {
        return !peer.address().isEmpty()
                && config.application().organisation(peer.organisation()).isPresent()
                && (!peer.member().isExtended() || !peer.chaincodes().isEmpty());
    }
}
