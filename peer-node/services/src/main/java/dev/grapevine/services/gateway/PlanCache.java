package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Sha256;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.plan.EndorsementPlan;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Endorsement plans, each kept for a moment: making a plan goes through all peers and policies, and an application asks for the same few
 * plans again and again. No plan outlives the next block, which may change a policy, or a change of the peers and their chaincodes.
 */
final class PlanCache {
    private static final Duration MEMORY = Duration.ofSeconds(1);
    private static final int MOST = 100;

    private final GatewayPorts.Planner source;
    private final Clock clock;
    private final Map<Question, Answer> kept = new ConcurrentHashMap<>();

    /** The interest may be as large as an endorser's response, so only its digest is kept. */
    private record Question(ChannelId channel, long height, ByteString interest, long peersHash) {}

    private record Answer(Verdict<EndorsementPlan> plan, Instant time) {}

    PlanCache(GatewayPorts.Planner source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    Verdict<EndorsementPlan> plan(ServedChannel channel, List<VisiblePeer> peers, ChaincodeInterest interest) {
        long peersHash = peers.stream()
                // A plain sum would not change if a chaincode stopped on one peer and started on another.
                .mapToLong(peer ->
                        (peer.pkiId().hashCode() * 2L + 1) * peer.chaincodes().hashCode())
                .sum();
        Question question = new Question(
                channel.id(), channel.ledger().settledHeight(), Sha256.of(interest.toByteString()), peersHash);
        Answer known = kept.get(question);
        Instant now = clock.instant();
        if (known != null && now.isBefore(known.time().plus(MEMORY))) {
            return known.plan();
        }
        Answer fresh = new Answer(source.plan(channel, peers, interest), now);
        if (kept.size() >= MOST) {
            kept.clear();
        }
        if (fresh.plan().isAccepted()) {
            kept.put(question, fresh);
        }
        return fresh.plan();
    }
}
