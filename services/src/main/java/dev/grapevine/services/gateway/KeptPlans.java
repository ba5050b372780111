package dev.grapevine.services.gateway;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Endorsement plans, each kept for a moment: to make one goes through all peers and policies, and an application asks for the same few again
 * and again. None outlives the next block, which may change a policy.
 */
final class KeptPlans {
    private static final Duration MEMORY = Duration.ofSeconds(1);
    private static final int MOST = 100;

    private final PlanSource source;
    private final Clock clock;
    private final Map<Question, Answer> kept = new ConcurrentHashMap<>();

    private record Question(ChannelId channel, long height, ChaincodeInterest interest) {}

    private record Answer(Verdict<EndorsementDescriptor> plan, Instant time) {}

    KeptPlans(PlanSource source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    Verdict<EndorsementDescriptor> plan(GatewayChannel channel, ChaincodeInterest interest) {
        Question question =
                new Question(channel.config().channel(), channel.readers().settledHeight(), interest);
        Answer known = kept.get(question);
        Instant now = clock.instant();
        if (known != null && now.isBefore(known.time().plus(MEMORY))) {
            return known.plan();
        }
        Answer fresh = new Answer(source.plan(question.channel(), interest), now);
        if (kept.size() >= MOST) {
            kept.clear();
        }
        if (fresh.plan().isAccepted()) {
            kept.put(question, fresh);
        }
        return fresh.plan();
    }
}
