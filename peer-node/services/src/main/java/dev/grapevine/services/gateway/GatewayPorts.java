package dev.grapevine.services.gateway;

import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.plan.EndorsementPlan;
import dev.grapevine.services.plan.EndorsementPlanner;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * The services that a gateway stands on.
 *
 * @param connections to other nodes; closed by whoever made them
 * @param endorser runs the chaincodes of this peer
 * @param address how clients are told of this peer
 * @param executor where ledgers are read and answers are handled; its tasks may wait
 */
public record GatewayPorts(
        ServedChannels channels,
        VisiblePeers peers,
        Planner planner,
        Connections connections,
        EndorserService endorser,
        String address,
        Executor executor,
        Clock clock) {

    /** Makes endorsement plans. */
    @FunctionalInterface
    public interface Planner {
        /** Plans by the definitions of chaincodes in the ledger. */
        Planner BY_POLICIES = (channel, peers, interest) ->
                EndorsementPlanner.of(channel, peers, interest).then(EndorsementPlanner::planWithPolicies);

        /** The combinations of these peers that satisfy all policies of a transaction, or why there is no combination. */
        Verdict<EndorsementPlan> plan(ServedChannel channel, List<VisiblePeer> peers, ChaincodeInterest interest);
    }
}
