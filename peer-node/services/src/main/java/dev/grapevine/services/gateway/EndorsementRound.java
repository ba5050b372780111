package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.plan.EndorsementPlan;
import io.grpc.Status.Code;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * an endorser fails, and the next combination when a group has no more. Answers come on any thread.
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
    synchronized void add(VisiblePeer endorser, ProposalResponse response) {
        result = response.getPayload();
        untried.forEach((group, endorsers) -> {
            if (endorsers.removeIf(each -> each.pkiId().equals(endorser.pkiId()))) {
                Objects.requireNonNull(collected.get(group)).add(response.getEndorsement());
            }
        });
    }

    /** Fails with everything that endorsers have said if too few of them agree. */
    CompletableFuture<ChaincodeEndorsedAction> collect() {
        return tryLayout(0);
    }

    private CompletableFuture<ChaincodeEndorsedAction> tryLayout(int index) {
        if (index == layouts.size()) {
            throw failure();
        }
        Map<String, Integer> layout = layouts.get(index);
        if (!isWithinReach(layout)) {
            return tryLayout(index + 1);
        }
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        layout.forEach((group, quantity) -> {
            for (int missing = quantity - count(group); missing > 0; missing--) {
                asked.add(askOne(group));
            }
        });
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenCompose(done ->
                        isComplete(layout) ? CompletableFuture.completedFuture(action(layout)) : tryLayout(index + 1));
    }

    /** Done when a member of a group has endorsed, or none is left to ask. */
    private CompletableFuture<Void> askOne(String group) {
        VisiblePeer next = next(group);
        return next == null
                ? CompletableFuture.completedFuture(null)
                : calls.ask(next, proposal)
                        .thenCompose(answer ->
                                take(group, answer) ? CompletableFuture.completedFuture(null) : askOne(group));
    }

    private synchronized @Nullable VisiblePeer next(String group) {
        return Objects.requireNonNull(untried.get(group)).poll();
    }

    /** Keeps an endorsement; false if the answer has no endorsement, or another result than the first. */
    private synchronized boolean take(String group, EndorserAnswer answer) {
        if (!answer.isSuccess()) {
            details.add(answer.detail());
            return false;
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
            return false;
        }
        Objects.requireNonNull(collected.get(group)).add(answer.response().getEndorsement());
        return true;
    }

    private synchronized int count(String group) {
        return Objects.requireNonNull(collected.get(group)).size();
    }

    private synchronized boolean isWithinReach(Map<String, Integer> layout) {
        return layout.entrySet().stream()
                .allMatch(group -> count(group.getKey())
                                + Objects.requireNonNull(untried.get(group.getKey()))
                                        .size()
                        >= group.getValue());
    }

    private synchronized boolean isComplete(Map<String, Integer> layout) {
        return layout.entrySet().stream().allMatch(group -> count(group.getKey()) >= group.getValue());
    }

    private synchronized ChaincodeEndorsedAction action(Map<String, Integer> layout) {
        ChaincodeEndorsedAction.Builder action = ChaincodeEndorsedAction.newBuilder();
        if (result != null) {
            action.setProposalResponsePayload(result);
        }
        layout.keySet().forEach(group -> action.addAllEndorsements(Objects.requireNonNull(collected.get(group))));
        return action.build();
    }

    private synchronized RuntimeException failure() {
        return GatewayErrors.of(
                Code.ABORTED,
                "failed to collect enough transaction endorsements, see attached details for more info",
                details);
    }
}
