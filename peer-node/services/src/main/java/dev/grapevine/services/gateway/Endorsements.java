package dev.grapevine.services.gateway;

import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.gateway.ordering.Submissions;
import dev.grapevine.services.plan.EndorsementPlan;
import dev.grapevine.services.plan.EndorserChoice;
import dev.grapevine.services.plan.Standing;
import io.grpc.Context;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EndorseResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Gets a transaction endorsed by as many peers as its policies demand, and prepares it for its creator to sign.
 *
 * @param self this node, as clients are told of it
 */
record Endorsements(
        ProposalGate gate,
        EndorserDirectory directory,
        PlanCache plans,
        ProposalCalls calls,
        EndorserHealth health,
        Submissions submissions,
        OutageWait outages,
        SiblingGateways siblings,
        RemoteNode self,
        Executor executor) {
    CompletableFuture<EndorseResponse> endorse(EndorseRequest request) {
        Proposed proposed = gate.read(request.getProposedTransaction(), Code.FAILED_PRECONDITION);
        ProposalGate.refusal(proposed).ifPresent(why -> {
            throw GatewayErrors.of(Code.ABORTED, FirstEndorsement.FAILED, List.of(self.detail(why)));
        });
        submissions.expect(proposed.channel());
        List<String> organisations = request.getEndorsingOrganizationsList();
        Optional<NoStateException> noState = proposed.noState();
        if (noState.isPresent() && organisations.isEmpty()) {
            // The endorsement policies are in the state.
            return siblings.relay(proposed.channel(), GatewayGrpc.getEndorseMethod(), request, noState.get());
        }
        Executor inCall = Context.current().fixedContextExecutor(executor);
        return outages.run(
                        proposed.channel().id(),
                        () -> directory
                                .of(proposed.channel(), inCall)
                                .thenCompose(endorsers -> organisations.isEmpty()
                                        ? byPolicy(proposed, endorsers, inCall)
                                        : byOrganisations(proposed, endorsers, organisations)))
                .thenApply(action -> EndorseResponse.newBuilder()
                        .setPreparedTransaction(PreparedTransaction.of(proposed.proposal(), action))
                        .build());
    }

    /** The client answers for its choice of organisations. */
    private CompletableFuture<ChaincodeEndorsedAction> byOrganisations(
            Proposed proposed, List<VisiblePeer> endorsers, List<String> organisations) {
        Verdict<EndorsementPlan> plan =
                EndorsementPlan.ofOrganisations(organisations, running(endorsers, proposed.chaincode()));
        if (!plan.isAccepted()) {
            throw Refusal.PEERS_MISSING.mark(
                    GatewayErrors.of(Code.UNAVAILABLE, plan.rejection().detail()));
        }
        return new EndorsementRound(calls, health, proposed)
                .collect(plan.value().among(endorsers, calls.clock().random()));
    }

    private static List<VisiblePeer> running(List<VisiblePeer> endorsers, String chaincode) {
        return endorsers.stream().filter(endorser -> endorser.runs(chaincode)).toList();
    }

    private CompletableFuture<ChaincodeEndorsedAction> byPolicy(
            Proposed proposed, List<VisiblePeer> endorsers, Executor inCall) {
        return new EndorsementRound(calls, health, proposed)
                .collect(new EndorsementRound.Opening(
                        candidates(proposed, endorsers),
                        () -> standIns(proposed, endorsers),
                        first -> currentPlan(proposed, endorsers, first, inCall)));
    }

    /**
     * Other organisations may endorse first if our peers do not work and the chaincode's policy does not need them. Transient data stays here until
     * its collections are known, and the results of system chaincodes depend on the organisation.
     */
    private List<VisiblePeer> standIns(Proposed proposed, List<VisiblePeer> endorsers) {
        if (proposed.proposal().hasTransientData()
                || VisiblePeer.isOnEveryPeer(proposed.chaincode())
                || running(endorsers, proposed.chaincode()).stream().noneMatch(this::isOurs)) {
            return List.of();
        }
        return plan(proposed, endorsers, FirstEndorsement.interestIn(proposed.chaincode()))
                .accepted()
                .filter(plan -> plan.choose(peer -> isOurs(peer) ? Standing.FAILED : Standing.UNTRIED, Standing.UNTRIED)
                        .isPresent())
                .map(plan ->
                        plan.endorsers().stream().filter(peer -> !isOurs(peer)).toList())
                .orElse(List.of());
    }

    private boolean isOurs(VisiblePeer peer) {
        return peer.organisation().equals(self.organisation());
    }

    /** A new definition may have been committed during the first endorsement, and only later announcements match it. */
    private CompletableFuture<EndorserChoice> currentPlan(
            Proposed proposed, List<VisiblePeer> endorsers, FirstEndorsement first, Executor inCall) {
        try {
            return CompletableFuture.completedFuture(plan(proposed, endorsers, first));
        } catch (StatusRuntimeException noPlan) {
            return directory.refresh(proposed.channel(), inCall).thenApply(current -> plan(proposed, current, first));
        }
    }

    /** The peers that may see the proposal first: those of our own organisation, if it has endorsers. */
    private List<VisiblePeer> candidates(Proposed proposed, List<VisiblePeer> endorsers) {
        List<VisiblePeer> own = running(endorsers, proposed.chaincode()).stream()
                .filter(this::isOurs)
                .toList();
        if (!own.isEmpty()) {
            return own;
        }
        if (proposed.proposal().hasTransientData()) {
            throw GatewayErrors.of(
                    Code.FAILED_PRECONDITION,
                    "no endorsers found in the gateway's organization; retry specifying endorsing organization(s) to"
                            + " protect transient data");
        }
        return accepted(plan(proposed, endorsers, FirstEndorsement.interestIn(proposed.chaincode())))
                .endorsers();
    }

    private EndorserChoice plan(Proposed proposed, List<VisiblePeer> endorsers, FirstEndorsement first) {

        ChaincodeInterest interest = first.interest(proposed.chaincode());
        if (!proposed.proposal().hasTransientData()) {
            return accepted(plan(proposed, endorsers, interest));
        }
        List<String> guarded = guarded(interest);
        Verdict<EndorserChoice> careful = plan(proposed, endorsers, guarding(interest));
        if (!careful.isAccepted()
                && !guarded.isEmpty()
                && plan(proposed, endorsers, interest).isAccepted()) {
            throw GatewayErrors.of(
                    Code.FAILED_PRECONDITION,
                    "requires endorsement from organisation(s) that are not in the distribution policy of the private"
                            + " data collection(s): " + guarded + "; retry specifying trusted endorsing organizations"
                            + " to protect transient data");
        }
        return accepted(careful);
    }

    /** The collections that are only written: peers that are no members could endorse that, and would see the data. */
    private static List<String> guarded(ChaincodeInterest interest) {
        return interest.getChaincodesList().stream()
                .filter(ChaincodeCall::getNoPrivateReads)
                .flatMap(call -> call.getCollectionNamesList().stream())
                .toList();
    }

    /** The interest as if every collection were read, which only a collection's members can do. */
    private static ChaincodeInterest guarding(ChaincodeInterest interest) {
        ChaincodeInterest.Builder all = interest.toBuilder();
        all.getChaincodesBuilderList().forEach(call -> call.setNoPrivateReads(false));
        return all.build();
    }

    private Verdict<EndorserChoice> plan(Proposed proposed, List<VisiblePeer> endorsers, ChaincodeInterest interest) {
        Verdict<EndorsementPlan> plan = plans.plan(proposed.channel(), endorsers, interest);
        return plan.isAccepted()
                ? Verdict.accepted(plan.value().among(endorsers, calls.clock().random()))
                : Verdict.rejected(
                        "no-plan",
                        "no combination of peers can be derived which satisfy the endorsement policy: "
                                + plan.rejection().detail());
    }

    private static EndorserChoice accepted(Verdict<EndorserChoice> plan) {
        if (!plan.isAccepted()) {
            throw Refusal.PEERS_MISSING.mark(
                    GatewayErrors.of(Code.FAILED_PRECONDITION, plan.rejection().detail()));
        }
        return plan.value();
    }
}
