package dev.grapevine.discovery;

import dev.grapevine.base.time.Pending;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.MembershipRequest;

/** Makes and sends membership requests. */
record MembershipRequests(NodePorts ports, OwnAlive own) {
    /**
     * Asks peers for the members that they know, and shows them our last heartbeat. Fabric makes a new alive message for the request,
     * which only the three asked peers then know: when we fall silent that message travels from response to response for half a minute,
     * and every peer that it reaches takes it for a sign of life. A new message would also cost a signature, and another check at every
     * peer.
     */
    void ask(List<NetworkMember> peers) {
        if (!peers.isEmpty()) {
            own.current().then(alive -> send(alive, peers));
        }
    }

    /**
     * Asks the probed peers whose handshake did not announce our extensions: a Go peer has taken over the identity. It answers pings, so it
     * would stay alive here without ever getting a heartbeat.
     */
    void askIfReplaced(List<PkiId> probed) {
        ask(probed.stream()
                .filter(peer -> ports.comm()
                        .connection(peer)
                        .filter(link -> link.revision() == 0)
                        .isPresent())
                .flatMap(peer -> ports.membership().lookup(peer).stream())
                .toList());
    }

    /** Asks a peer that was dead to us, and to which we may have been dead as well: only what is news brings us back. */
    void askAnew(NetworkMember peer) {
        own.next().then(alive -> send(alive, List.of(peer)));
    }

    private void send(SignedGossipMessage alive, List<NetworkMember> peers) {
        SignedGossipMessage toOwn = request(0, alive);
        SignedGossipMessage toForeign = request(0, alive.withoutSecret());
        peers.forEach(peer ->
                ports.comm().send(ports.isOwnOrganisation(peer.pkiId()) ? toOwn : toForeign, peer.remotePeer()));
    }

    /**
     * A new request.
     *
     * @param nonce which the response repeats; 0 if nobody waits for it
     * @param withSecret whether it goes to a peer of our own organisation
     */
    Pending<SignedGossipMessage> request(long nonce, boolean withSecret) {
        return own.next().map(alive -> request(nonce, withSecret ? alive : alive.withoutSecret()));
    }

    private static SignedGossipMessage request(long nonce, SignedGossipMessage alive) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setNonce(nonce)
                .setTag(GossipMessage.Tag.EMPTY)
                .setMemReq(MembershipRequest.newBuilder().setSelfInformation(alive.envelope()))
                .build());
    }
}
