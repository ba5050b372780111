package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.Attempts;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.plan.EndorsementPlan;
import io.grpc.Status.Code;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the endorsements of one transaction: asks the endorsers of a combination at the same time, another peer of the same group where
 * an endorser fails or stalls, and the next combination when a group has no more. A late endorsement still counts.
 */
final class EndorsementRound {
    private static final Logger log = LoggerFactory.getLogger(EndorsementRound.class);

    private final ProposalCalls calls;
    private final Proposed proposal;
    private final List<Map<String, Integer>> layouts;
    private final Map<String, Deque<VisiblePeer>> untried = new HashMap<>();
    private final Map<String, List<Endorsement>> collected = new HashMap<>();
    private final List<ErrorDetail> details = new ArrayList<>();
    /** The result that all endorsers must come to. */
    private @Nullable ByteString result;

    /** The number of layouts that have been begun or skipped. */
    private int begun;

    private Map<String, Integer> current = Map.of();

    EndorsementRound(ProposalCalls calls, Proposed proposal, EndorsementPlan plan) {
        this.calls = calls;
        this.proposal = proposal;
        this.layouts = plan.layouts();
        plan.groups().forEach((group, endorsers) -> {
            untried.put(group, new ArrayDeque<>(endorsers));
            collected.put(group, new ArrayList<>());
        });
    }

    /** Counts what an endorser has answered before the round, if the endorser is in a group of the plan. */
    void add(VisiblePeer endorser, ProposalResponse response) {
        result = response.getPayload();
        untried.forEach((group, endorsers) -> {
            if (endorsers.removeIf(each -> each.pkiId().equals(endorser.pkiId()))) {
                Objects.requireNonNull(collected.get(group)).add(response.getEndorsement());
            }
        });
    }

    /** Fails with everything that endorsers have said if too few of them agree. */
    CompletableFuture<ChaincodeEndorsedAction> collect() {
        return Attempts.run(this::advance);
    }

    private void advance(Attempts<ChaincodeEndorsedAction> attempts) {
        while (true) {
            Optional<Map<String, Integer>> complete =
                    layouts.stream().limit(begun).filter(this::isComplete).findFirst();
            if (complete.isPresent()) {
                attempts.finish(action(complete.get()));
                return;
            }
            current.forEach((group, quantity) -> fill(group, quantity, attempts));
            if (attempts.expectsAny() || begun == layouts.size()) {
                break;
            }
            Map<String, Integer> next = layouts.get(begun++);
            current = isWithinReach(next, attempts) ? next : Map.of();
        }
        if (attempts.isIdle()) {
            throw failure();
        }
    }

    private void fill(String group, int quantity, Attempts<?> attempts) {
        Deque<VisiblePeer> endorsers = Objects.requireNonNull(untried.get(group));
        while (count(group) + attempts.expected(group) < quantity && !endorsers.isEmpty()) {
            VisiblePeer next = endorsers.remove();
            attempts.start(group, stalled -> calls.ask(next, proposal, stalled), answer -> take(group, answer));
        }
    }

    /** Keeps an endorsement, unless the answer has no endorsement, or another result than the first. */
    private void take(String group, EndorserAnswer answer) {
        if (!answer.isSuccess()) {
            details.add(answer.detail());
            return;
        }
        ByteString other = answer.response().getPayload();
        if (result == null) {
            result = other;
        }
        if (!other.equals(result)) {
            log.warn(
                    "Endorsement differs from the first endorser's: peer={} organisation={} differences={}",
                    answer.endorser().name(),
                    answer.endorser().organisation(),
                    ResultDifference.between(result, other));
            details.add(answer.endorser().detail("ProposalResponsePayloads do not match"));
            return;
        }
        Objects.requireNonNull(collected.get(group)).add(answer.response().getEndorsement());
    }

    private int count(String group) {
        return Objects.requireNonNull(collected.get(group)).size();
    }

    private boolean isWithinReach(Map<String, Integer> layout, Attempts<?> attempts) {
        return layout.entrySet().stream()
                .allMatch(group -> count(group.getKey())
                                + attempts.inFlight(group.getKey())
                                + Objects.requireNonNull(untried.get(group.getKey()))
                                        .size()
                        >= group.getValue());
    }

    private boolean isComplete(Map<String, Integer> layout) {
        return layout.entrySet().stream().allMatch(group -> count(group.getKey()) >= group.getValue());
    }

    private ChaincodeEndorsedAction action(Map<String, Integer> layout) {
        ChaincodeEndorsedAction.Builder action = ChaincodeEndorsedAction.newBuilder();
        if (result != null) {
            action.setProposalResponsePayload(result);
        }
        layout.keySet().forEach(group -> action.addAllEndorsements(Objects.requireNonNull(collected.get(group))));
        return action.build();
    }

    private RuntimeException failure() {
        return GatewayErrors.of(
                Code.ABORTED,
                "failed to collect enough transaction endorsements, see attached details for more info",
                details);
    }
}
