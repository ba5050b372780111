package dev.grapevine.channel;

import dev.grapevine.discovery.Neighbourhood;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PartHashes;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.StateInfoDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.jspecify.annotations.Nullable;

/**
 * Asks a neighbour for the state info that we do not have, without having all of it told again. The members are cut into
 * parts; who is asked compares a hash of each with its own ({@link PartHashes}).
 *
 * <p>Both sides count only living members that both may know of: between organisations those with an external endpoint.
 *
 * <p>While an operator looks at the list of peers, the peer also fetches the heights of peers that seem to lag.
 */
final class StateInfoDigests {
    /** Others in an answer, for their heights, which no longer come from afar by themselves. */
    private static final int HEIGHTS = 8;
    /** After this time without a block, no later announcement will repair a lost one. */
    private static final Duration IDLE = Duration.ofSeconds(10);

    /** At most so many peers are asked for their heights in one interval. */
    private static final int REFRESHED = 32;

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    private final NodePorts ports;
    private final ChannelId channel;
    private final ChannelView view;
    private final StateInfoCache cache;
    private final Neighbourhood neighbourhood;
    private final Map<Boolean, Shared> kept = new HashMap<>();
    private @Nullable List<NetworkMember> keptOf;
    private long keptVersion;
    private @Nullable Long refreshedAt;

    /** The peers that both sides may know, without the two themselves. */
    private record Shared(List<PkiId> others, PartHashes hashes) {}

    StateInfoDigests(NodePorts ports, ChannelId channel, ChannelView view, StateInfoCache cache) {
        this.ports = ports;
        this.channel = channel;
        this.view = view;
        this.cache = cache;
        this.neighbourhood = ports.neighbourhood();
    }

    /** Asks a neighbour in the channel or, failing that, another peer of the channel that speaks our extensions. */
    void ask() {
        neighbourhood
                .partner(peer -> view.isOfChannel(peer.pkiId()))
                .or(this::anybody)
                .ifPresent(peer -> ask(peer.pkiId(), hashesFor(peer.pkiId())));
    }

    private Optional<NetworkMember> anybody() {
        return PeerSelection.pick(
                        ports.membership().extended(),
                        1,
                        member -> view.isOfChannel(member.pkiId()),
                        ports.scheduler().random())
                .stream()
                .findFirst();
    }

    /** Asks the peers that seem to lag for their state info, with a digest that differs at their own entries. Returns whether any was asked. */
    boolean refreshHeights(long ownHeight) {
        long now = ports.scheduler().nanoTime();
        if (refreshedAt != null && now - refreshedAt < REFRESH_INTERVAL.toNanos()) {
            return false;
        }
        long highest = view.peersAbove(ownHeight).stream()
                .map(ChannelPeer::ledgerHeight)
                .max(Long::compareUnsigned)
                .orElse(ownHeight);
        List<PkiId> lagging = view.takingPart().stream()
                .map(NetworkMember::pkiId)
                .filter(peer -> ports.isExtended(peer) && view.heightOf(peer) != highest)
                .toList();
        if (lagging.isEmpty()) {
            return false;
        }
        refreshedAt = now;
        PeerSelection.pick(lagging, REFRESHED, ports.scheduler().random()).forEach(this::askHeightOf);
        return true;
    }

    void askHeightOf(PkiId peer) {
        ask(peer, hashesFor(peer).with(peer, 1));
    }

    private PartHashes hashesFor(PkiId peer) {
        return hashes(ports.isOwnOrganisation(peer));
    }

    private void ask(PkiId peer, PartHashes hashes) {
        StateInfoDigest.Builder digest = StateInfoDigest.newBuilder();
        hashes.forEach(digest::addHashes);
        Extension question = Extension.newBuilder().setStateInfoDigest(digest).build();
        ports.membership()
                .lookup(peer)
                .ifPresent(member -> ports.comm().send(Extensions.message(question, channel), member.remotePeer()));
    }

    private boolean isOurs(MspId organisation) {
        return organisation.equals(ports.self().mspId());
    }

    /** Returns the messages that the sender of a digest lacks: none if it knows all and everybody is its neighbour. */
    List<SignedGossipMessage> answer(StateInfoDigest digest, PkiId asking, MspId organisation) {
        Optional<PartHashes> theirs = PartHashes.received(digest.getHashesList());
        if (theirs.isEmpty()) {
            return List.of();
        }
        boolean ours = isOurs(organisation);
        PartHashes hashes = hashes(ours);
        Predicate<PkiId> differs = peer -> hashes.differsAt(peer, theirs.get());
        // The asking peer gets its own state info too, because that may be from another process with its identity.
        List<PkiId> told = hashes.equals(theirs.get()) ? new ArrayList<>() : differing(ours, differs);

        List<PkiId> others = shared(ours).others();
        if (others.size() - told.size() > ports.membership().neighbours().size()) {
            told.addAll(PeerSelection.pick(
                    others,
                    HEIGHTS,
                    peer -> !peer.equals(asking) && !differs.test(peer),
                    ports.scheduler().random()));
        }
        PkiId self = ports.self().pkiId();
        if (isOwnShared(ours) && !told.contains(self) && hasMissedOurHeight(asking)) {
            told.add(self);
        }
        return told.stream().map(cache::message).flatMap(Optional::stream).toList();
    }

    /** A peer that was dead to us while we published our last height never hears it otherwise, until the next block comes. */
    private boolean hasMissedOurHeight(PkiId asking) {
        long theirs = cache.of(asking)
                .map(info -> info.getProperties().getLedgerHeight())
                .orElse(Long.MAX_VALUE);
        // The sequence number of our state info is the wall time of its last change.
        return cache.of(ports.self().pkiId())
                .filter(own -> Long.compareUnsigned(own.getProperties().getLedgerHeight(), theirs) > 0)
                .filter(own ->
                        ports.scheduler().wallNanos() - own.getTimestamp().getSeqNum() > IDLE.toNanos())
                .isPresent();
    }

    private List<PkiId> differing(boolean ours, Predicate<PkiId> differs) {
        List<PkiId> differing = new ArrayList<>();
        shared(ours).others().stream().filter(differs).forEach(differing::add);
        PkiId self = ports.self().pkiId();
        if (isOwnShared(ours) && differs.test(self)) {
            differing.add(self);
        }
        return differing;
    }

    private PartHashes hashes(boolean ours) {
        PartHashes hashes = shared(ours).hashes();
        PkiId self = ports.self().pkiId();
        return cache.of(self)
                .filter(held -> isOwnShared(ours))
                .map(held -> hashes.with(self, StateInfoCache.participation(held, ours)))
                .orElse(hashes);
    }

    private boolean isOwnShared(boolean ours) {
        return ours || ports.membership().self().hasExternalEndpoint();
    }

    /** The same until somebody comes, goes or says more than another height. */
    @SuppressWarnings("ReferenceEquality")
    private Shared shared(boolean ours) {
        List<NetworkMember> alive = ports.membership().alive();
        if (alive != keptOf || keptVersion != cache.version()) {
            kept.clear();
            keptOf = alive;
            keptVersion = cache.version();
        }
        return kept.computeIfAbsent(ours, side -> share(alive, side));
    }

    private Shared share(List<NetworkMember> alive, boolean ours) {
        List<PkiId> others = new ArrayList<>();
        PartHashes.Builder hashes = new PartHashes.Builder();
        for (NetworkMember member : alive) {
            Optional<StateInfo> held =
                    ours || member.hasExternalEndpoint() ? cache.of(member.pkiId()) : Optional.empty();
            if (held.isPresent()) {
                others.add(member.pkiId());
                hashes.add(
                        member.pkiId(),
                        StateInfoCache.participation(held.get(), ours && ports.isOwnOrganisation(member.pkiId())));
            }
        }
        return new Shared(others, hashes.build());
    }
}
