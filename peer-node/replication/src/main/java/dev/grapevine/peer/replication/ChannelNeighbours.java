package dev.grapevine.peer.replication;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.election.ElectionView;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.time.SigningQueue;
import dev.grapevine.state.ChannelPeers;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * The other peers of a channel, as state transfer and leader election want to see them.
 *
 * @param noticesFailures whether we notice within seconds that another peer has failed
 * @param valid whether our own certificate is good now, its key can sign, and the channel has not halted
 */
record ChannelNeighbours(
        GossipChannel channel,
        MspId ownOrganisation,
        SigningQueue signing,
        boolean noticesFailures,
        BooleanSupplier valid)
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

    @Override
    public void send(SignedGossipMessage message, PkiId peer) {
        channel.send(message, peer);
    }

    private boolean isOurs(ChannelPeer peer) {
        return peer.organisation().equals(ownOrganisation);
    }

    /** Those of our organisation, for the election of a leader. */
    ElectionView electors() {
        return new ElectionView() {
            @Override
            public List<PkiId> peers() {
                return channel.ownOrganisation().stream()
                        .map(NetworkMember::pkiId)
                        .toList();
            }

            @Override
            public boolean has(PkiId peer) {
                return channel.peer(peer).filter(ChannelNeighbours.this::isOurs).isPresent();
            }

            @Override
            public boolean noticesFailures() {
                return noticesFailures;
            }

            @Override
            public boolean isValid() {
                return valid.getAsBoolean();
            }

            @Override
            public void gossip(GossipMessage message) {
                signing.sign(message).then(channel::gossipLeadership);
            }
        };
    }
}
