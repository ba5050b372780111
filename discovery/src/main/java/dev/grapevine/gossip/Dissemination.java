package dev.grapevine.gossip;

import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.gossip.push.PushedMessage;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sends what is pushed to some peers. Nobody gets back what he sent; the secret of an alive message is for our organisation alone, and
 * the message itself crosses it only where the peer it is about has an external endpoint.
 *
 * @param peersPerGroup as many as a round reaches ({@code peer.gossip.propagatePeerNum})
 */
public record Dissemination(NodePorts ports, int peersPerGroup) {
    void sendAlive(PushedMessage outgoing) {
        sendToSome(outgoing, ports.membership().alive(), ports.disclosure().receiversOf(outgoing.message()));
    }

    /** Sends to as many random candidates as a round reaches. */
    public void sendToSome(PushedMessage outgoing, List<NetworkMember> candidates, Predicate<NetworkMember> receivers) {
        List<NetworkMember> some = PeerSelection.pick(
                candidates,
                peersPerGroup,
                member -> !member.pkiId().equals(outgoing.from()) && receivers.test(member),
                ports.scheduler().random());
        sendToFirst(outgoing, some);
    }

    /** Sends to the first candidates, as many as a round reaches. */
    public void sendToFirst(PushedMessage outgoing, List<NetworkMember> candidates) {
        send(outgoing, candidates, peersPerGroup);
    }

    public void sendToAll(PushedMessage outgoing, List<NetworkMember> receivers) {
        send(outgoing, receivers, Integer.MAX_VALUE);
    }

    private void send(PushedMessage outgoing, List<NetworkMember> candidates, int limit) {
        List<RemotePeer> own = new ArrayList<>();
        List<RemotePeer> foreign = new ArrayList<>();
        candidates.stream()
                .filter(member -> !member.pkiId().equals(outgoing.from()))
                .limit(limit)
                .forEach(member -> (ports.isOwnOrganisation(member.pkiId()) ? own : foreign).add(member.remotePeer()));
        send(outgoing.message(), own);
        if (!foreign.isEmpty()) {
            send(outgoing.message().withoutSecret(), foreign);
        }
    }

    private void send(SignedGossipMessage message, List<RemotePeer> receivers) {
        if (!receivers.isEmpty()) {
            ports.comm().send(message, receivers);
        }
    }
}
