package dev.grapevine.services.plan;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.services.VisiblePeer;
import java.util.Comparator;
import java.util.List;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/**
 * A peer that might endorse, as policies see it.
 *
 * @param identity what the channel's configuration makes of the peer's certificate
 */
record Candidate(VisiblePeer peer, Signatory identity) implements Signatory {

    /** The peers that the configuration knows, always in the same order. Peers of organisations that have left the channel drop out. */
    static List<Candidate> of(List<VisiblePeer> peers, ChannelConfig config) {
        return peers.stream()
                .flatMap(peer -> config.msps().deserialize(peer.signed().getIdentity()).accepted().stream()
                        .map(identity -> new Candidate(
                                peer, principal -> identity.satisfies(principal).isEmpty())))
                .sorted(Comparator.comparing(candidate -> candidate.peer().pkiId()))
                .toList();
    }

    @Override
    public boolean satisfies(MSPPrincipal principal) {
        return identity.satisfies(principal);
    }
}
