package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.discovery.KnownMembers;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a peer from its start until it can serve clients: it has found the members that it knew before, knows their channels and
 * chaincodes, and has the blocks that it has missed. The wait is bounded, because members may be gone and a catch-up may take hours.
 * On the loop only.
 *
 * <p>A restarted peer tells Go peers that it has left its channels ({@code left_channel}) if the members that it
 * remembers from its last run include a Go peer, and also another Grapevine peer of its own organisation. It clears the
 * flag when it has caught up, or when it learns that no ready peer of its organisation serves the channel.
 */
public final class Rejoin {
    private static final Duration PERIOD = Duration.ofMillis(250);
    private static final int MOST_LOOKS = 60;

    /** The view must be unchanged for so many looks, in which the other peers also learn about this one. */
    private static final int STABLE = 4;

    /** The same while a member's state info is missing. That member may not have joined the channel. */
    private static final int STABLE_WITH_GAPS = 12;

    /** Any member that responds names the others, so a sample of a large network is enough. */
    private static final int MOST_AWAITED = 16;

    private static final Logger log = LoggerFactory.getLogger(Rejoin.class);

    private final PeerNode node;
    private final Alarm alarm;
    private final List<NetworkMember> awaited = new ArrayList<>();
    private final Map<ChannelId, Long> goals = new TreeMap<>();
    private final Set<ChannelId> shown = new TreeSet<>();
    private boolean remembersMembers;
    private boolean knowsMembers;
    private boolean mayHide;
    private boolean done;
    private int looks;
    private int stableLooks;
    private int viewSize;

    Rejoin(PeerNode node, Scheduler scheduler) {
        this.node = node;
        this.alarm = new Alarm(scheduler);
    }

    /** Begins after discovery has loaded the members of the previous run, which count as dead until they respond. */
    void start() {
        node.membership().dead().stream()
                .filter(member -> !member.preferredEndpoint().isEmpty())
                .limit(MOST_AWAITED)
                .forEach(awaited::add);
        remembersMembers = !awaited.isEmpty();
        List<NetworkMember> known = node.membership().dead();
        mayHide = hasSibling(known) && !known.stream().allMatch(NetworkMember::isExtended);
        hideFromGoPeers();
        alarm.set(Duration.ZERO, this::look);
    }

    /** Only the members of this organisation tell their internal endpoints. */
    private static boolean hasSibling(List<NetworkMember> members) {
        return members.stream()
                .anyMatch(member ->
                        member.isExtended() && !member.internalEndpoint().isEmpty());
    }

    /** A Go endorser fails a proposal if the one peer that it has chosen is slow to take the private data, so it is to choose a sibling. */
    private void hideFromGoPeers() {
        if (!mayHide) {
            return;
        }
        mayHide = !done;
        for (JoinedChannel channel : node.channels()) {
            if (done || !mayHaveSubstitute(channel)) {
                shown.add(channel.id());
            }
            node.gossipChannel(channel.id()).ifPresent(gossip -> gossip.markStarting(!shown.contains(channel.id())));
        }
    }

    /** Without a sibling that serves the channel, a hidden peer would take its whole organisation from the Go peers. */
    private boolean mayHaveSubstitute(JoinedChannel channel) {
        KnownMembers membership = node.membership();
        List<ChannelPeer> siblings = channel.peers().stream()
                .filter(peer ->
                        peer.member().isExtended() && peer.organisation().equals(node.organisation()))
                .toList();
        if (siblings.isEmpty()) {
            return !knowsMembers && (looks <= STABLE || hasSibling(awaited) || hasSibling(membership.alive()));
        }
        return siblings.stream()
                .filter(peer -> peer.member().hasExternalEndpoint()
                        || !membership.self().hasExternalEndpoint())
                .flatMap(peer -> channel.gossip().roles().standingOf(peer.pkiId()).stream())
                .anyMatch(standing -> standing.isReady() && standing.isSound());
    }

    /** Waits once more, for a member that has joined its first channel only after its start. */
    public void repeat() {
        done = false;
        alarm.set(Duration.ZERO, this::look);
    }

    void stop() {
        alarm.cancel();
    }

    boolean isSearching() {
        return remembersMembers && !knowsMembers && !done;
    }

    /** Names what the peer is still waiting for. Once this is empty, only {@link #repeat} changes that. */
    public Optional<String> waitsFor() {
        return done
                ? Optional.empty()
                : Optional.of(knowsMembers ? "the blocks that it has missed" : "the members of its channels");
    }

    private void look() {
        List<JoinedChannel> channels = node.channels();
        if (!knowsMembers && hasFoundMembers(channels)) {
            knowsMembers = true;
            channels.forEach(
                    channel -> goals.put(channel.id(), channel.state().heights().known()));
        }
        if (channels.isEmpty() || (knowsMembers && channels.stream().allMatch(this::hasCaughtUp))) {
            done = true;
        } else if (++looks > MOST_LOOKS) {
            log.info(
                    "Startup wait timed out: this peer reports that it is ready without {}",
                    waitsFor().orElseThrow());
            done = true;
        } else {
            alarm.set(PERIOD, this::look);
        }
        hideFromGoPeers();
    }

    private boolean hasFoundMembers(List<JoinedChannel> channels) {
        KnownMembers membership = node.membership();
        awaited.removeIf(member -> membership.isAlive(member.pkiId())
                || membership.lookup(member.pkiId()).isEmpty());
        if (looks == STABLE) {
            List.copyOf(awaited)
                    .forEach(member -> node.discovery().ping(member, answered -> {
                        if (!answered) {
                            awaited.remove(member);
                        }
                    }));
        }
        int size = membership.alive().size()
                + channels.stream().mapToInt(channel -> channel.peers().size()).sum();
        stableLooks = size == viewSize ? stableLooks + 1 : 0;
        viewSize = size;
        return awaited.isEmpty()
                && stableLooks
                        >= (channels.stream()
                                        .anyMatch(channel -> channel.gossip().lacksStateInfo())
                                ? STABLE_WITH_GAPS
                                : STABLE);
    }

    private boolean hasCaughtUp(JoinedChannel channel) {
        return Long.compareUnsigned(channel.ledger().height(), goals.getOrDefault(channel.id(), 0L)) >= 0;
    }
}
