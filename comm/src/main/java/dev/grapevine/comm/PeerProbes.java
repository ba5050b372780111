package dev.grapevine.comm;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.Verdict;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds out whether a peer is at an address, without making a link to it. */
record PeerProbes(Dialer dialer, ClaimedAddresses addresses, DialTable dials, LinkTable links, Scheduler scheduler) {
    void probe(RemotePeer peer, boolean pingOnly, Consumer<Verdict<Boolean>> done) {
        if (!addresses.mayTry(peer)) {
            scheduler.execute(() -> done.accept(notFound(peer)));
        } else if (pingOnly || addresses.isCertain(peer)) {
            dialer.ping(peer, answered -> {
                if (answered.isAccepted()) {
                    dials.reachable(peer.endpoint());
                    Optional.ofNullable(peer.pkiId()).ifPresent(links::answered);
                }
                done.accept(answered);
            });
        } else {
            identify(
                    peer,
                    somebody -> done.accept(somebody.then(found -> dialer.expect(peer.pkiId(), found))
                            .map(found -> true)));
        }
    }

    void handshake(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done) {
        identify(peer, somebody -> done.accept(somebody.then(found -> Dialer.exactly(peer, found))));
    }

    private static <T> Verdict<T> notFound(RemotePeer peer) {
        return Verdict.rejected(
                "unproven-address",
                peer + " repeatedly failed to authenticate at this address, so it is not dialled for a minute");
    }

    /** Finds out whether a peer is where it says, if that may be tried now. */
    void find(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done) {
        if (addresses.mayTry(peer)) {
            handshake(peer, done);
        } else {
            scheduler.execute(() -> done.accept(notFound(peer)));
        }
    }

    /** Learns the identity of the peer at an address, without expecting a certain one. */
    private void identify(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done) {
        dialer.connect(peer, true, proven -> {
            proven.accepted().ifPresent(found -> {
                found.stream().close();
                addresses.found(found.connection().pkiId(), peer.endpoint());
                links.answered(found.connection().pkiId());
                dials.reachable(peer.endpoint());
            });
            done.accept(proven.map(AuthenticatedStream::connection));
        });
    }
}
