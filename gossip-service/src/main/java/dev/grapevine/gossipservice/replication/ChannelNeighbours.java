package dev.grapevine.gossipservice.replication;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.Zones;
import dev.grapevine.comm.Comm;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.state.ChannelPeers;
import java.util.List;

/** The other peers of a channel, as state transfer wants to see them. */
record ChannelNeighbours(GossipChannel channel, Comm comm, MspId ownOrganisation, ZoneEntrance entrance)
        implements ChannelPeers {
    @Override
    public List<Candidate> peers() {
        return candidates(channel.peers());
    }

    @Override
    public List<Candidate> above(long height) {
        return candidates(channel.peersAbove(height));
    }

    private List<Candidate> candidates(List<ChannelPeer> described) {
        return described.stream()
                .map(peer -> new Candidate(
                        peer.pkiId(),
                        peer.ledgerHeight(),
                        peer.firstBlock(),
                        isOurs(peer),
                        peer.member().revision()))
                .toList();
    }

    /** Nobody knows where a Go peer stands. */
    @Override
    public boolean isInZone(Candidate peer) {
        Zones zones = channel.zones();
        return zones.areInForce() ? peer.revision() > 0 && zones.isOwn(peer.pkiId()) : peer.ownOrganisation();
    }

    @Override
    public boolean hasZones() {
        return channel.zones().areInForce();
    }

    @Override
    public boolean isEntrance() {
        return entrance.isThisPeer();
    }

    @Override
    public void send(SignedGossipMessage message, PkiId peer) {
        channel.send(message, peer);
    }

    @Override
    public boolean isPushing(PkiId peer, long number) {
        return channel.awaitsBlockOf(peer, number);
    }

    @Override
    public boolean hasSentLately(PkiId peer) {
        return comm.isReceiving(peer);
    }

    @Override
    public boolean isSending(PkiId peer) {
        return comm.isReceivingSlowly(peer);
    }

    private boolean isOurs(ChannelPeer peer) {
        return peer.organisation().equals(ownOrganisation);
    }
}
