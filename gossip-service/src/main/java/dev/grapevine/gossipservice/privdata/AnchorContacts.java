package dev.grapevine.gossipservice.privdata;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Learns the identities of anchor peers by handshakes. A member without an external endpoint sees no peer of another organisation, but
 * such a peer accepts private data from any reader of the channel. On the loop only.
 */
public final class AnchorContacts {
    /** A failed handshake is not repeated for this time. */
    private static final Duration BACKOFF = Duration.ofSeconds(1);

    /** An identity counts for this time, and then for as long as a connection to its peer is open. */
    private static final Duration FRESH = Duration.ofSeconds(30);

    private static final Duration HANDSHAKE_WAIT = Duration.ofMillis(250);

    /** The connections of a member. */
    public interface Network {
        /** Returns the anchor peers of the organisations of which gossip shows no peer. */
        List<AnchorPeer> unseenAnchors();

        /** Calls {@code done} once, within the timeouts of a dial. */
        void handshake(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done);

        boolean isConnected(PkiId peer);
    }

    private record Contact(Optional<ConnectionInfo> found, long time) {}

    private final Scheduler scheduler;
    private final Network network;
    private final Map<AnchorPeer, Contact> contacts = new LinkedHashMap<>();
    private final Set<AnchorPeer> dialling = new HashSet<>();
    private final List<Runnable> waiting = new ArrayList<>();

    public AnchorContacts(Scheduler scheduler, Network network) {
        this.scheduler = scheduler;
        this.network = network;
    }

    /** Dials the anchor peers of some organisations, unless their identities are known. */
    void search(Set<MspId> organisations) {
        List<AnchorPeer> anchors = network.unseenAnchors();
        contacts.keySet().retainAll(anchors);
        for (AnchorPeer anchor : anchors) {
            if (organisations.contains(anchor.organisation()) && !isCurrent(anchor) && dialling.add(anchor)) {
                network.handshake(new RemotePeer(anchor.endpoint(), null), result -> learn(anchor, result));
            }
        }
    }

    private boolean isCurrent(AnchorPeer anchor) {
        Contact contact = contacts.get(anchor);
        return contact != null
                && (scheduler.nanoTime() - contact.time() < (contact.found().isPresent() ? FRESH : BACKOFF).toNanos()
                        || contact.found()
                                .filter(peer -> network.isConnected(peer.pkiId()))
                                .isPresent());
    }

    private void learn(AnchorPeer anchor, Verdict<ConnectionInfo> result) {
        dialling.remove(anchor);
        contacts.put(
                anchor,
                new Contact(
                        result.accepted().filter(peer -> peer.mspId().equals(anchor.organisation())),
                        scheduler.nanoTime()));
        waiting.forEach(scheduler::execute);
        waiting.clear();
    }

    List<Member> found() {
        List<Member> found = new ArrayList<>();
        contacts.forEach((anchor, contact) -> contact.found()
                .filter(peer -> !dialling.contains(anchor))
                .ifPresent(peer -> found.add(new Member(
                        new RemotePeer(anchor.endpoint(), peer.pkiId()), peer.identity(), peer.revision() > 0, 0))));
        return found;
    }

    boolean isSearching() {
        return !dialling.isEmpty();
    }

    /** Waits briefly for the anchors that are being dialled, which may have to replace a failing peer. One that failed last time is not awaited. */
    void afterPromisingHandshakes(Runnable task) {
        if (dialling.stream().anyMatch(anchor -> !hasFailed(anchor))) {
            scheduler.schedule(HANDSHAKE_WAIT, task);
        } else {
            task.run();
        }
    }

    private boolean hasFailed(AnchorPeer anchor) {
        Contact last = contacts.get(anchor);
        return last != null && last.found().isEmpty();
    }

    void afterNextHandshake(Runnable task) {
        waiting.add(task);
    }
}
