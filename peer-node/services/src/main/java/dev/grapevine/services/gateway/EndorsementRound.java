package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.Attempts;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.plan.EndorserChoice;
import dev.grapevine.services.plan.Standing;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the endorsements of one transaction. It asks peers that suffice at the same time, and chooses anew when one fails or stalls. No peer is
 * asked twice, and a late endorsement still counts. {@link Attempts} guards the state.
 *
 * <p>In the last third or the last 3.5 s of the call's time, it asks all useful peers at once.
 */
final class EndorsementRound {
    private static final Logger log = LoggerFactory.getLogger(EndorsementRound.class);

    /** The time for one more stall and its replacement. */
    private static final Duration LAST_CHANCE = Duration.ofSeconds(3);

    /** Quick refusals leave time for replacements, and must not multiply an overload. */
    private static final Duration EARLIEST_HURRY = Duration.ofSeconds(1);

    /**
     * How to find the endorsement that shows which policies apply.
     *
     * @param preferred the peers that are asked for it, one after the other
     * @param others finds the peers that are asked if the preferred ones do not work
     */
    record Opening(
            List<VisiblePeer> preferred,
            Supplier<List<VisiblePeer>> others,
            Function<FirstEndorsement, CompletableFuture<EndorserChoice>> planner) {}

    private final EndorserHealth health;
    private final GatewayClock clock;
    private final Proposed proposal;
    private final long hurryAt;
    private final Map<PkiId, Standing> asked = new ConcurrentHashMap<>();
    private final Map<PkiId, Endorsement> collected = new HashMap<>();
    private final Map<PkiId, EndorserAnswer> failures = new LinkedHashMap<>();

    /** It has the result that all endorsers must come to. */
    private @Nullable FirstEndorsement first;

    private @Nullable EndorserChoice choice;
    private List<VisiblePeer> chosen = List.of();
    private boolean isPlanning;

    EndorsementRound(ProposalCalls calls, EndorserHealth health, Proposed proposal) {
        this.health = health;
        this.clock = calls.clock();
        this.proposal = proposal;
        long time = ClientDeadline.spare(calls.patience()).toNanos();
        this.hurryAt = clock.nanoTime()
                + Math.max(EARLIEST_HURRY.toNanos(), Math.min(time / 3 * 2, time - LAST_CHANCE.toNanos()));
    }

    /** Fails with what the endorsers have said if too few of them agree. */
    CompletableFuture<ChaincodeEndorsedAction> collect(EndorserChoice fixed) {
        return Attempts.run(attempts -> advance(attempts, fixed, List.of()));
    }

    /** Plans after the first endorsement. */
    CompletableFuture<ChaincodeEndorsedAction> collect(Opening opening) {
        return Attempts.run(attempts -> {
            FirstEndorsement found = first;
            if (choice != null) {
                advance(attempts, choice, opening.preferred());
            } else if (found == null) {
                open(attempts, opening);
            } else if (!isPlanning) {
                isPlanning = true;
                // The first endorser had the data, so these errors must not keep a call from waiting out an outage.
                failures.values().removeIf(EndorserAnswer::lacksPrivateData);
                attempts.start("", stalled -> opening.planner().apply(found), planned -> choice = planned);
            }
        });
    }

    private void open(Attempts<?> attempts, Opening opening) {
        if (attempts.expectsAny() && !mustHurry()) {
            return;
        }
        List<EndorserAnswer> refusals = opening.preferred().stream()
                .map(peer -> failures.get(peer.pkiId()))
                .filter(failure -> failure != null && failure.isFinal())
                .toList();
        List<VisiblePeer> candidates = new ArrayList<>(opening.preferred());
        if (refusals.stream().anyMatch(refusal -> !refusal.lacksPrivateData())) {
            // A second opinion on the contract's error is not worth a stall.
            candidates.removeIf(peer -> standing(peer) == Standing.HUNG_BEFORE);
        } else if (refusals.isEmpty()
                && (mustHurry() || candidates.stream().noneMatch(peer -> standing(peer) == Standing.UNTRIED))) {
            candidates.addAll(opening.others().get());
        }
        if (failures.values().stream().anyMatch(EndorserAnswer::isIncomplete)) {
            candidates.removeIf(peer -> !peer.member().isExtended());
        }
        if (mustHurry()) {
            ask(attempts, candidates);
        } else {
            ask(
                    attempts,
                    unasked(candidates).stream().min(Comparator.comparing(this::standing)).stream()
                            .toList());
        }
        if (attempts.isIdle()) {
            List<EndorserAnswer> all = List.copyOf(failures.values());
            throw EndorserAnswer.overloadAmong(all)
                    .filter(overload -> refusals.isEmpty())
                    .orElseGet(() -> EndorserAnswer.error(Code.ABORTED, FirstEndorsement.FAILED, all));
        }
    }

    private void advance(Attempts<ChaincodeEndorsedAction> attempts, EndorserChoice plan, List<VisiblePeer> openers) {
        if (!areChosen(Standing.ASKED)) {
            chosen = plan.choose(this::standing, Standing.STALLED).orElse(List.of());
        }
        if (asked.size() > chosen.size() && !areChosen(Standing.ENDORSED)) {
            chosen = plan.choose(this::standing, Standing.ENDORSED).orElse(chosen);
        }
        if (areChosen(Standing.ENDORSED)) {
            health.probe(unasked(openers), proposal);
            health.probe(unasked(toProbe(plan)), proposal);
            attempts.finish(action());
        } else if (!chosen.isEmpty()) {
            ask(attempts, chosen);
            if (mustHurry()) {
                ask(attempts, toAskInAHurry(plan));
            }
        } else if (!attempts.expectsAny()) {
            throw failure(plan);
        }
    }

    /** A probe does nothing for its client, so it takes transient data only to organisations that have it already. */
    private List<VisiblePeer> toProbe(EndorserChoice plan) {
        return proposal.proposal().hasTransientData()
                ? plan.inGroupsWith(peer -> collected.containsKey(peer.pkiId()))
                : plan.endorsers();
    }

    /** A policy can name peers that no layout needs. Fabric's gateway never shows them transient data. */
    private List<VisiblePeer> toAskInAHurry(EndorserChoice plan) {
        List<VisiblePeer> useful = new ArrayList<>(plan.stillUseful(peer -> collected.containsKey(peer.pkiId())));
        if (proposal.proposal().hasTransientData()) {
            useful.retainAll(plan.inGroupsWith(peer -> true));
        }
        return useful;
    }

    private boolean areChosen(Standing atLeast) {
        return !chosen.isEmpty()
                && chosen.stream().allMatch(peer -> standing(peer).isAtLeast(atLeast));
    }

    /** Each stall takes half of the remaining time, so replacements that hang in turn would use it up. Then all useful peers are asked at once. */
    private boolean mustHurry() {
        return clock.nanoTime() - hurryAt >= 0
                && asked.values().stream().anyMatch(standing -> !standing.isAtLeast(Standing.ASKED));
    }

    private Standing standing(VisiblePeer peer) {
        Standing here = asked.get(peer.pkiId());
        if (here != null) {
            return here;
        }
        return mayBeIncompleteToo(peer) ? Standing.FAILED : health.standing(peer, proposal);
    }

    /** A Go peer does not replace a sibling that has refused an incomplete result, unless another endorser's result is there to compare. */
    private boolean mayBeIncompleteToo(VisiblePeer peer) {
        return first == null
                && !peer.member().isExtended()
                && failures.values().stream()
                        .anyMatch(failure -> failure.isIncomplete()
                                && failure.endorser().organisation().equals(peer.organisation()));
    }

    private List<VisiblePeer> unasked(List<VisiblePeer> peers) {
        return peers.stream().filter(peer -> !asked.containsKey(peer.pkiId())).toList();
    }

    private void ask(Attempts<?> attempts, List<VisiblePeer> peers) {
        if (Context.current().isCancelled()) {
            throw Objects.requireNonNull(Contexts.statusFromCancelled(Context.current()))
                    .asRuntimeException();
        }
        for (VisiblePeer peer : unasked(peers)) {
            asked.put(peer.pkiId(), Standing.ASKED);
            attempts.start(
                    "",
                    stalled -> health.ask(peer, proposal, () -> {
                        asked.replace(peer.pkiId(), Standing.ASKED, Standing.STALLED);
                        stalled.run();
                    }),
                    answer -> asked.put(peer.pkiId(), take(peer, answer)));
        }
    }

    /** Keeps an endorsement, unless the answer has no endorsement, or another result than the first. */
    private Standing take(VisiblePeer peer, EndorserAnswer answer) {
        if (!answer.isSuccess()) {
            failures.put(peer.pkiId(), answer.withoutResponse());
            return answer.isOverload() ? Standing.OVERLOADED : Standing.FAILED;
        }
        if (first == null) {
            if (!CallCharge.forResult().test(answer.response().getSerializedSize())) {
                throw GatewayErrors.of(Code.RESOURCE_EXHAUSTED, "too many large endorsements: " + CallCharge.NO_ROOM);
            }
            first = new FirstEndorsement(peer, answer.response());
        }
        ByteString result = first.response().getPayload();
        ByteString other = answer.response().getPayload();
        if (!other.equals(result)) {
            log.warn(
                    "Endorsement differs from the first endorser's: peer={} organisation={} differences={}",
                    answer.endorser().name(),
                    answer.endorser().organisation(),
                    ResultDifference.between(result, other));
            failures.put(peer.pkiId(), answer.asMismatch());
            return Standing.FAILED;
        }
        collected.put(peer.pkiId(), detached(answer.response().getEndorsement()));
        return Standing.ENDORSED;
    }

    /** A parsed endorsement shares its bytes with the whole response, for which the call is not charged. */
    private static Endorsement detached(Endorsement endorsement) {
        return endorsement.toBuilder()
                .setEndorser(ByteString.copyFrom(endorsement.getEndorser().toByteArray()))
                .setSignature(ByteString.copyFrom(endorsement.getSignature().toByteArray()))
                .build();
    }

    private ChaincodeEndorsedAction action() {
        ChaincodeEndorsedAction.Builder action = ChaincodeEndorsedAction.newBuilder()
                .setProposalResponsePayload(
                        Objects.requireNonNull(first).response().getPayload());
        chosen.forEach(peer -> action.addEndorsements(Objects.requireNonNull(collected.get(peer.pkiId()))));
        return action.build();
    }

    /** An overload is the cause only if the overloaded peers could have completed the endorsements. */
    private RuntimeException failure(EndorserChoice plan) {
        List<EndorserAnswer> all = List.copyOf(failures.values());
        return EndorserAnswer.overloadAmong(all)
                .filter(overload ->
                        plan.choose(this::standing, Standing.OVERLOADED).isPresent())
                .orElseGet(() -> EndorserAnswer.error(
                        Code.ABORTED,
                        "failed to collect enough transaction endorsements, see attached details for more info",
                        all));
    }
}
