package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.state.Lag;
import io.grpc.Context;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateResponse;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * Has one peer run a chaincode for a client that only wants the result.
 *
 * <p>A gateway that is over 100 blocks behind asks its siblings that are ahead first. While no peer serves its next
 * block, an evaluation fails with {@code UNAVAILABLE} unless a peer that is ahead responds.
 */
record Evaluations(
        ProposalGate gate, EndorserDirectory directory, ProposalCalls calls, LocalEndorser own, Executor executor) {
    CompletableFuture<EvaluateResponse> evaluate(EvaluateRequest request) {
        Proposed proposed = gate.read(request.getProposedTransaction(), Code.UNAVAILABLE);
        Set<String> targets = Set.copyOf(request.getTargetOrganizationsList());
        Executor inCall = Context.current().fixedContextExecutor(executor);
        Lag lag = own.service().isBuiltIn(proposed.chaincode())
                ? Lag.NONE
                : proposed.channel().lag();
        if (lag == Lag.NONE
                && own.runs(proposed.channel().id(), proposed.chaincode())
                && (targets.isEmpty() || targets.contains(own.organisation().name()))) {
            // The response comes outside the client's context, whose deadline other peers must get.
            return own.ask(proposed.proposal(), Purpose.EVALUATION)
                    .thenComposeAsync(
                            answer -> (answer.isFinal() && !answer.lacksPrivateData()) || isAboutThisPeer(proposed)
                                    ? CompletableFuture.completedFuture(result(answer, new ArrayList<>()))
                                    : askOthers(proposed, targets, answer, inCall),
                            Context.current().fixedContextExecutor(Runnable::run));
        }
        ProposalGate.refusal(proposed).ifPresent(why -> {
            throw GatewayErrors.of(
                    Code.FAILED_PRECONDITION,
                    "evaluate call to endorser returned error: " + why,
                    List.of(own.node().detail(why)));
        });
        return directory.of(proposed.channel(), inCall).thenCompose(all -> {
            List<VisiblePeer> chosen = choose(freshFirst(all, lag, proposed), proposed, targets);
            if (chosen.isEmpty()) {
                throw proposed.noState()
                        .<RuntimeException>map(GatewayErrors::of)
                        .orElseGet(() -> lag == Lag.UNSERVED ? outdated(proposed) : nobody(proposed, targets));
            }
            return ask(chosen, proposed, new ArrayList<>());
        });
    }

    private boolean isAboutThisPeer(Proposed proposed) {
        return own.service().isBuiltIn(proposed.chaincode()) && !EndorserService.readsLedger(proposed.chaincode());
    }

    /** A peer that is far behind prefers the peers that are ahead. If none of them serves its next block, only they may answer. */
    private static List<VisiblePeer> freshFirst(List<VisiblePeer> all, Lag lag, Proposed proposed) {
        if (lag == Lag.NONE) {
            return all;
        }
        long height = proposed.channel().chain().height();
        Map<Boolean, List<VisiblePeer>> ahead = all.stream()
                .collect(Collectors.partitioningBy(peer -> Long.compareUnsigned(peer.height(), height) > 0));
        List<VisiblePeer> ordered = new ArrayList<>(ahead.getOrDefault(true, List.of()));
        if (lag == Lag.FAR) {
            ordered.addAll(ahead.getOrDefault(false, List.of()));
        }
        return ordered;
    }

    private static RuntimeException outdated(Proposed proposed) {
        return GatewayErrors.of(
                Code.UNAVAILABLE,
                "this peer's state of channel " + proposed.proposal().channel() + " is outdated, because no peer serves"
                        + " its next block, and no peer that is ahead can evaluate chaincode " + proposed.chaincode());
    }

    /** Turns to other peers when the chaincode of this peer is down, busy or hangs, or its ledger refuses a read. */
    private CompletableFuture<EvaluateResponse> askOthers(
            Proposed proposed, Set<String> targets, EndorserAnswer here, Executor inCall) {
        return directory.of(proposed.channel(), inCall).thenCompose(all -> {
            List<VisiblePeer> others = inPlaceOf(here, choose(all, proposed, targets)).stream()
                    .filter(peer -> !own.is(peer))
                    .toList();
            if (others.isEmpty() || ProposalGate.refusal(proposed).isPresent()) {
                if (here.code() == Code.ABORTED && EndorserService.readsLedger(proposed.chaincode())) {
                    throw GatewayErrors.of(Code.UNAVAILABLE, here.message(), List.of(here.detail()));
                }
                return CompletableFuture.completedFuture(result(here, new ArrayList<>()));
            }
            return here.isFinal()
                    ? askForPrivateData(others, own.organisation(), proposed, here, new ArrayList<>())
                    : ask(others, proposed, new ArrayList<>(List.of(here)));
        });
    }

    /** Only a Grapevine peer refuses a result that is incomplete there too. */
    private static List<VisiblePeer> inPlaceOf(EndorserAnswer failure, List<VisiblePeer> peers) {
        return peers.stream()
                .filter(peer -> !failure.isIncomplete() || peer.member().isExtended())
                .toList();
    }

    /** Own organisation first, then the others, in either the highest first. Transient data goes to nobody who is not named. */
    private List<VisiblePeer> choose(List<VisiblePeer> all, Proposed proposed, Set<String> targets) {
        List<VisiblePeer> ours = new ArrayList<>();
        List<VisiblePeer> others = new ArrayList<>();
        for (VisiblePeer endorser : all) {
            MspId organisation = endorser.organisation();
            boolean runs = endorser.runs(proposed.chaincode())
                    || (EndorserService.readsLedger(proposed.chaincode())
                            && endorser.member().isExtended());
            if (runs && (targets.isEmpty() || targets.contains(organisation.name()))) {
                (organisation.equals(own.organisation()) ? ours : others).add(endorser);
            }
        }
        List<VisiblePeer> chosen = new ArrayList<>(ours);
        if (!isForOwnOrganisation(proposed, targets) && !(targets.isEmpty() && standsInForLedger(proposed))) {
            chosen.addAll(others);
        }
        return chosen;
    }

    /**
     * Only a sibling can answer in place of this peer's ledger. Another organisation would find our collections empty, would see the names of
     * private keys, and would tell validation codes that nobody signs.
     */
    private boolean standsInForLedger(Proposed proposed) {
        return EndorserService.readsLedger(proposed.chaincode())
                || proposed.noState().isPresent()
                || gate.channels().isAnyRolledBack();
    }

    private static boolean isForOwnOrganisation(Proposed proposed, Set<String> targets) {
        return targets.isEmpty() && proposed.proposal().hasTransientData();
    }

    private static RuntimeException nobody(Proposed proposed, Set<String> targets) {
        String advice = isForOwnOrganisation(proposed, targets)
                ? "no endorsers found in the gateway's organization; retry specifying target"
                        + " organization(s) to protect transient data: "
                : "";
        return GatewayErrors.of(
                Code.FAILED_PRECONDITION,
                advice + "no peers available to evaluate chaincode " + proposed.chaincode() + " in channel "
                        + proposed.proposal().channel());
    }

    /** Other organisations are asked only when our own peers have failed, because their quick refusal must not overtake a slow result. */
    private CompletableFuture<EvaluateResponse> ask(
            List<VisiblePeer> endorsers, Proposed proposed, List<EndorserAnswer> failures) {
        List<VisiblePeer> rest = new ArrayList<>(endorsers);
        BiFunction<VisiblePeer, EndorserAnswer, Optional<EndorserAnswer>> accept = (endorser, answer) -> {
            rest.remove(endorser);
            if (answer.isFinal() || answer.isIncomplete() || rest.isEmpty()) {
                return Optional.of(answer);
            }
            failures.add(answer.withoutResponse());
            return Optional.empty();
        };
        List<VisiblePeer> ours = endorsers.stream()
                .filter(peer -> peer.organisation().equals(own.organisation()))
                .toList();
        return calls.askInTurn(ours, proposed, accept)
                .thenCompose(found -> found.isPresent()
                        ? CompletableFuture.completedFuture(found)
                        : calls.askInTurn(List.copyOf(rest), proposed, accept))
                .thenApply(Optional::orElseThrow)
                .thenCompose(answer -> {
                    List<VisiblePeer> left = inPlaceOf(answer, rest);
                    if (!answer.isFinal() && !left.isEmpty()) {
                        failures.add(answer.withoutResponse());
                        return ask(left, proposed, failures);
                    }
                    return answer.isFinal() && answer.lacksPrivateData()
                            ? askForPrivateData(left, answer.endorser().organisation(), proposed, answer, failures)
                            : CompletableFuture.completedFuture(result(answer, failures));
                });
    }

    /**
     * Asks the other peers of an organisation whose peer lacks a private value. Other organisations are not asked, since the arguments may name
     * the private key. If no peer has the value, the client gets the first error, as from Fabric's gateway.
     */
    private CompletableFuture<EvaluateResponse> askForPrivateData(
            List<VisiblePeer> peers,
            MspId organisation,
            Proposed proposed,
            EndorserAnswer first,
            List<EndorserAnswer> failures) {
        List<VisiblePeer> left = peers.stream()
                .filter(peer -> peer.organisation().equals(organisation))
                .toList();
        // A peer that has the value may refuse a later query of the same call.
        AtomicBoolean isIncomplete = new AtomicBoolean();
        return calls.askInTurn(left, proposed, (peer, answer) -> {
                    isIncomplete.compareAndSet(false, answer.isIncomplete());
                    return Optional.of(answer)
                            .filter(its -> its.isFinal() && !its.lacksPrivateData())
                            .filter(its -> peer.member().isExtended() || !isIncomplete.get());
                })
                .thenApply(answer -> result(answer.orElse(first), failures));
    }

    private static EvaluateResponse result(EndorserAnswer answer, List<EndorserAnswer> before) {
        if (!answer.isSuccess()) {
            before.add(answer);
            List<ErrorDetail> details = EndorserAnswer.details(before);
            throw answer.isFinal()
                    ? GatewayErrors.of(
                            answer.code(), "evaluate call to endorser returned error: " + answer.message(), details)
                    : EndorserAnswer.overloadAmong(before)
                            .orElseGet(() -> GatewayErrors.of(
                                    answer.code(),
                                    "failed to evaluate transaction, see attached details for more info",
                                    details));
        }
        Response response = answer.response().getResponse();
        return EvaluateResponse.newBuilder()
                .setResult(response.toBuilder().setPayload(payload(answer.response())))
                .build();
    }

    /** The result inside the endorsed payload; the response beside the payload may differ from it. */
    private static ByteString payload(ProposalResponse response) {
        if (response.getPayload().isEmpty()) {
            return response.getResponse().getPayload();
        }
        try {
            ProposalResponsePayload endorsed =
                    BoundedParser.parse(response.getPayload(), ProposalResponsePayload.getDefaultInstance());
            return BoundedParser.parse(endorsed.getExtension(), ChaincodeAction.getDefaultInstance())
                    .getResponse()
                    .getPayload();
        } catch (InvalidProtocolBufferException e) {
            throw GatewayErrors.of(Code.UNAVAILABLE, "the endorser's response does not parse: " + e.getMessage());
        }
    }
}
