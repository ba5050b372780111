package dev.grapevine.gossipservice.replication;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.election.ElectionView;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SigningQueue;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** Connects a channel's election to the rest of the peer. On the loop only. */
final class Candidacy implements ElectionView {

    private final PeerNode peer;
    private final MemberPorts ports;
    private final GossipChannel channel;
    private final DeliverControl control;
    private final SigningQueue signing;

    Candidacy(PeerNode peer, GossipChannel channel, DeliverControl control) {
        this.peer = peer;
        this.ports = peer.ports().member();
        this.channel = channel;
        this.control = control;
        this.signing = new SigningQueue(ports.scheduler(), ports.self());
    }

    @Override
    public List<PkiId> peers() {
        return channel.zones().own().all().stream().map(NetworkMember::pkiId).toList();
    }

    @Override
    public boolean has(PkiId other) {
        return channel.peer(other)
                .filter(found -> found.organisation().equals(ports.self().mspId()))
                .filter(found ->
                        !channel.zones().areInForce() || channel.zones().isOwn(other))
                .isPresent();
    }

    @Override
    public boolean noticesFailures() {
        return peer.membership().noticesFailures();
    }

    @Override
    public boolean isEligible() {
        return control.present().isEligible();
    }

    @Override
    public void gossip(GossipMessage message) {
        signing.sign(channel.inOwnIncarnation(message)).then(channel::gossipLeadership);
    }

    @Override
    public boolean isSearching() {
        return peer.rejoin().isSearching();
    }

    @Override
    public boolean isDelayed(PkiId other) {
        return peer.comm().isReceivingSlowly(other);
    }

    @Override
    public boolean isPlain(PkiId other) {
        return peer.membership().lookup(other).filter(NetworkMember::isExtended).isEmpty();
    }

    @Override
    public boolean wouldSaveStreamOf(PkiId leader) {
        return channel.roles().of(leader) == SupplyRole.UNKNOWN
                && control.present().couldReplaceGoLeader();
    }
}
