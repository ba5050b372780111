package dev.grapevine.services.gateway;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import io.grpc.Context;
import io.grpc.Status.Code;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EndorseResponse;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Gets a transaction endorsed by as many peers as its policies demand, and prepares it for its creator to sign.
 *
 * @param self this node, as clients are told of it
 */
record Endorsing(
        ProposalGate gate,
        EndorserDirectory directory,
        KeptPlans plans,
        ProposalCalls calls,
        RemoteNode self,
        Executor executor) {
    CompletableFuture<EndorseResponse> endorse(EndorseRequest request) {
        Proposed proposed = gate.read(request.getProposedTransaction(), Code.FAILED_PRECONDITION);
        ProposalGate.refusal(proposed).ifPresent(why -> {
            throw FirstEndorsement.failure(List.of(self.detail(why)));
        });
        List<String> organisations = request.getEndorsingOrganizationsList();
        Executor inCall = Context.current().fixedContextExecutor(executor);
        return directory
                .of(proposed.channel(), inCall)
                .thenCompose(endorsers -> organisations.isEmpty()
                        ? byPolicy(proposed, endorsers)
                        : byOrganisations(proposed, endorsers, organisations))
                .thenApply(action -> EndorseResponse.newBuilder()
                        .setPreparedTransaction(PreparedTransaction.of(proposed.proposal(), action))
                        .build());
    }

    /** The client answers for its choice of organisations. */
    private CompletableFuture<ChaincodeEndorsedAction> byOrganisations(
            Proposed proposed, List<RemoteEndorser> endorsers, List<String> organisations) {
        Verdict<EndorsementPlan> plan =
                EndorsementPlan.ofOrganisations(organisations, running(endorsers, proposed.chaincode()));
        if (!plan.isAccepted()) {
            throw Refusals.of(Code.UNAVAILABLE, plan.rejection().detail());
        }
        return new EndorsementRound(calls, proposed, plan.value()).collect();
    }

    private static List<RemoteEndorser> running(List<RemoteEndorser> endorsers, String chaincode) {
        return endorsers.stream().filter(endorser -> endorser.runs(chaincode)).toList();
    }

    private CompletableFuture<ChaincodeEndorsedAction> byPolicy(Proposed proposed, List<RemoteEndorser> endorsers) {
        return FirstEndorsement.ask(calls, proposed, candidates(proposed, endorsers))
                .thenCompose(first -> {
                    EndorsementPlan plan = plan(proposed, endorsers, first);
                    EndorsementRound round = new EndorsementRound(calls, proposed, plan);
                    round.add(first.endorser(), first.response());
                    return round.collect();
                });
    }

    /** Those who may be the first to see the proposal: our own organisation's, if it has any. */
    private List<RemoteEndorser> candidates(Proposed proposed, List<RemoteEndorser> endorsers) {
        List<RemoteEndorser> own = running(endorsers, proposed.chaincode()).stream()
                .filter(endorser -> endorser.node().organisation().equals(self.organisation()))
                .toList();
        if (!own.isEmpty()) {
            return own;
        }
        if (proposed.proposal().hasTransientData()) {
            throw Refusals.of(
                    Code.FAILED_PRECONDITION,
                    "no endorsers found in the gateway's organization; retry specifying endorsing organization(s) to"
                            + " protect transient data");
        }
        return accepted(plan(proposed, endorsers, FirstEndorsement.interestIn(proposed.chaincode()), Optional.empty()))
                .endorsers();
    }

    private EndorsementPlan plan(Proposed proposed, List<RemoteEndorser> endorsers, FirstEndorsement first) {
        Optional<PkiId> asked = Optional.of(first.endorser().pkiId());
        ChaincodeInterest interest = first.interest(proposed.chaincode());
        if (!proposed.proposal().hasTransientData()) {
            return accepted(plan(proposed, endorsers, interest, asked));
        }
        List<String> guarded = guarded(interest);
        Verdict<EndorsementPlan> careful = plan(proposed, endorsers, guarding(interest), asked);
        if (!careful.isAccepted()
                && !guarded.isEmpty()
                && plan(proposed, endorsers, interest, asked).isAccepted()) {
            throw Refusals.of(
                    Code.FAILED_PRECONDITION,
                    "requires endorsement from organisation(s) that are not in the distribution policy of the private"
                            + " data collection(s): " + guarded + "; retry specifying trusted endorsing organizations"
                            + " to protect transient data");
        }
        return accepted(careful);
    }

    /** The collections of which peers outside them would endorse writes, and so see the data. */
    private static List<String> guarded(ChaincodeInterest interest) {
        return interest.getChaincodesList().stream()
                .filter(ChaincodeCall::getNoPrivateReads)
                .flatMap(call -> call.getCollectionNamesList().stream())
                .toList();
    }

    /** The same as if every collection were read, which only its members can do. */
    private static ChaincodeInterest guarding(ChaincodeInterest interest) {
        ChaincodeInterest.Builder all = interest.toBuilder();
        all.getChaincodesBuilderList().forEach(call -> call.setNoPrivateReads(false));
        return all.build();
    }

    private Verdict<EndorsementPlan> plan(
            Proposed proposed, List<RemoteEndorser> endorsers, ChaincodeInterest interest, Optional<PkiId> first) {
        Verdict<EndorsementDescriptor> descriptor = plans.plan(proposed.channel(), interest);
        return descriptor.isAccepted()
                ? EndorsementPlan.of(descriptor.value(), endorsers, first)
                : Verdict.rejected(
                        "no-plan",
                        "no combination of peers can be derived which satisfy the endorsement policy: "
                                + descriptor.rejection().detail());
    }

    private static EndorsementPlan accepted(Verdict<EndorsementPlan> plan) {
        if (!plan.isAccepted()) {
            throw Refusals.of(Code.FAILED_PRECONDITION, plan.rejection().detail());
        }
        return plan.value();
    }
}
