package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.plan.EndorsementPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Keeps endorsement plans, because making a plan goes through all peers and policies, and an application asks for the same few plans again
 * and again. A plan is used for as long as its {@link Basis} is unchanged. Safe from any thread.
 */
final class PlanCache {
    private static final int MOST = 100;

    private final GatewayPorts.Planner source;
    private final Map<Question, Answer> kept = new ConcurrentHashMap<>();

    /** The interest may be as large as an endorser's response, so only its digest is kept. */
    private record Question(ChannelId channel, ByteString interest) {}

    private record Answer(Basis basis, Verdict<EndorsementPlan> plan) {}

    /**
     * Everything that a planner reads besides the interest. A stale plan could send transient data to a peer that has lost its right to it.
     *
     * @param config has the MSPs, their CRLs, and the channel's policies
     * @param definitions the revision of the chaincodes' policies and collections, which is also new after a rollback or a join
     * @param peers the chaincodes of each peer, whose PKI-ID stands for its certificate
     */
    private record Basis(ChannelConfig config, Object definitions, Map<PkiId, List<Chaincode>> peers) {
        static Basis of(ServedChannel channel, List<VisiblePeer> peers) {
            Map<PkiId, List<Chaincode>> chaincodes = new HashMap<>();
            peers.forEach(peer -> chaincodes.put(peer.pkiId(), peer.chaincodes()));
            return new Basis(channel.config(), channel.revision(), chaincodes);
        }
    }

    PlanCache(GatewayPorts.Planner source) {
        this.source = source;
    }

    Verdict<EndorsementPlan> plan(ServedChannel channel, List<VisiblePeer> peers, ChaincodeInterest interest) {
        Basis basis;
        try {
            // The basis is read first, so a plan is never older than the basis under which it is kept.
            basis = Basis.of(channel, peers);
        } catch (NoStateException noState) {
            return source.plan(channel, peers, interest);
        }
        Question question = new Question(channel.id(), Sha256.of(interest.toByteString()));
        Answer known = kept.get(question);
        if (known != null && known.basis().equals(basis)) {
            return known.plan();
        }
        Verdict<EndorsementPlan> plan = source.plan(channel, peers, interest);
        if (kept.size() >= MOST) {
            kept.clear();
        }
        if (plan.isAccepted()) {
            kept.put(question, new Answer(basis, plan));
        }
        return plan;
    }
}
