package dev.grapevine.peer.replication;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.election.ElectionView;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.peer.gopeers.GoSupply;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.proto.time.SigningQueue;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.StateTransfer;
import java.time.Instant;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** Connects a channel's election to the rest of the peer. On the loop only. */
final class Candidacy implements ElectionView {

    private final PeerNode peer;
    private final MemberPorts ports;
    private final GossipChannel channel;
    private final BlockPipeline blocks;
    private final StateTransfer state;
    private final DeliverControl control;
    private final GoSupply goPeers;
    private final SigningQueue signing;

    Candidacy(
            PeerNode peer,
            GossipChannel channel,
            BlockPipeline blocks,
            StateTransfer state,
            DeliverControl control,
            GoSupply goPeers) {
        this.goPeers = goPeers;
        this.peer = peer;
        this.ports = peer.ports().member();
        this.channel = channel;
        this.blocks = blocks;
        this.state = state;
        this.control = control;
        this.signing = new SigningQueue(ports.scheduler(), ports.self());
    }

    @Override
    public List<PkiId> peers() {
        return channel.ownOrganisation().stream().map(NetworkMember::pkiId).toList();
    }

    @Override
    public boolean has(PkiId other) {
        return channel.peer(other)
                .filter(found -> found.organisation().equals(ports.self().mspId()))
                .isPresent();
    }

    @Override
    public boolean noticesFailures() {
        return peer.discovery().noticesFailures();
    }

    @Override
    public boolean isEligible() {
        boolean mayMissLeader = state.isTrailing() && peers().stream().anyMatch(this::isDelayed);
        return canSign() && blocks.canCommit() && !mayMissLeader && !control.dependsOnElection();
    }

    /** Other peers do not hear a peer whose certificate has expired, and no orderer serves it. */
    private boolean canSign() {
        Instant now = ports.scheduler().wallTime();
        return peer.identities()
                        .get(ports.self().pkiId(), now)
                        .filter(identity -> !identity.notAfter().isBefore(now))
                        .isPresent()
                && ports.self().remoteKey().flatMap(RemoteKey::outage).isEmpty();
    }

    @Override
    public void gossip(GossipMessage message) {
        signing.sign(channel.inOwnIncarnation(message)).then(signed -> {
            channel.gossipLeadership(signed);
            goPeers.heard(message.getLeadershipMsg());
        });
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
        return peer.discovery().lookup(other).filter(NetworkMember::isExtended).isEmpty();
    }

    @Override
    public boolean wouldSaveStreamOf(PkiId leader) {
        return control.standsInForGood(leader);
    }
}
