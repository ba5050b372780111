package dev.grapevine.services.plan;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.policy.Signatory;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.StateInfo;

/**
 * A peer that is alive and in the channel.
 *
 * @param peer what service discovery tells of it
 * @param identity what the channel's configuration makes of its certificate
 * @param chaincodes those that it says it can run
 */
record Endorser(Peer peer, Identity identity, Set<Installed> chaincodes) implements Signatory {
    /** A chaincode that a peer can run, or has to. */
    record Installed(String name, String version) {}

    /** Members of the channel whom clients can reach, always in the same order. Those of organisations that have left it are no members. */
    static List<Endorser> of(PeerMembershipResult members, ChannelConfig config) {
        return members.getPeersByOrgMap().values().stream()
                .flatMap(peers -> peers.getPeersList().stream())
                .filter(Endorser::isReachable)
                .flatMap(peer -> config.msps().deserialize(peer.getIdentity()).accepted().stream()
                        .map(identity -> new Endorser(peer, identity, announced(peer))))
                .sorted(Comparator.comparing(endorser -> endorser.identity().pkiId()))
                .toList();
    }

    private static boolean isReachable(Peer peer) {
        AliveMessage alive = message(peer.getMembershipInfo()).getAliveMsg();
        return !alive.getMembership().getEndpoint().isEmpty();
    }

    private static Set<Installed> announced(Peer peer) {
        StateInfo info = message(peer.getStateInfo()).getStateInfo();
        return info.getProperties().getChaincodesList().stream()
                .map(chaincode -> new Installed(chaincode.getName(), chaincode.getVersion()))
                .collect(Collectors.toSet());
    }

    private static GossipMessage message(Envelope envelope) {
        try {
            return GossipMessage.parseFrom(envelope.getPayload());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("this node has accepted the message, so it parses", e);
        }
    }

    String organisation() {
        return identity.mspId().name();
    }

    @Override
    public boolean satisfies(MSPPrincipal principal) {
        return identity.satisfies(principal).isEmpty();
    }
}
