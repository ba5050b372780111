package dev.grapevine.chaincode.endorse;

import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_ENDORSEMENT_FAILURES;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_PROPOSALS_RECEIVED;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_PROPOSAL_DURATION;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_PROPOSAL_SIMULATION_FAILURES;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_PROPOSAL_VALIDATION_FAILURES;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_SUCCESSFUL_PROPOSALS;

import dev.grapevine.base.cache.LabelLimit;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.metrics.Metric;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/** Fabric's metrics of the endorser. Safe from any thread. */
public final class EndorserMetrics {
    private final Meters meters;
    private final LabelLimit names = new LabelLimit();

    public EndorserMetrics(Meters meters) {
        this.meters = meters;
    }

    /** A proposal has come. */
    public void received() {
        ENDORSER_PROPOSALS_RECEIVED.in(meters).increment();
    }

    /** A proposal was malformed, or not signed by a member of its channel. */
    public void invalid() {
        ENDORSER_PROPOSAL_VALIDATION_FAILURES.in(meters).increment();
    }

    /**
     * A proposal has passed all checks and been answered.
     *
     * @param success whether the proposal is endorsed or, outside a channel, has a chaincode's response with any status
     * @param begun by {@link System#nanoTime}
     */
    public void answered(UnpackedProposal proposal, boolean success, long begun) {
        if (success) {
            ENDORSER_SUCCESSFUL_PROPOSALS.in(meters).increment();
        }
        ENDORSER_PROPOSAL_DURATION
                .in(meters, proposal.channel(), chaincode(proposal), Boolean.toString(success))
                .observe((System.nanoTime() - begun) / 1e9);
    }

    /**
     * Counts a proposal that has passed all checks when its response is ready. An evaluation counts as if it were endorsed.
     *
     * @param response follows from the answer once its private data is distributed and it is signed; fails if it cannot be signed
     */
    public CompletableFuture<ProposalResponse> measure(
            UnpackedProposal proposal, Answer answer, CompletableFuture<ProposalResponse> response, long begun) {
        return response.whenComplete((sent, failure) -> {
            boolean unchanged = sent != null
                    && sent.getResponse().getStatus() == answer.response().getStatus();
            if (sent == null) {
                notEndorsed(proposal, /* chaincodeError= */ false);
            } else if (!unchanged) {
                failed(ENDORSER_PROPOSAL_SIMULATION_FAILURES, proposal);
            }
            answered(
                    proposal,
                    unchanged && (proposal.channel().isEmpty() ? answer.isOfChaincode() : answer.isSuccess()),
                    begun);
        });
    }

    /** Counts a failure in a metric whose labels are the channel and the chaincode. */
    void failed(Metric<Meters.Counter> metric, UnpackedProposal proposal) {
        metric.in(meters, proposal.channel(), chaincode(proposal)).increment();
    }

    /** Counts a proposal that was simulated but not endorsed. */
    void notEndorsed(UnpackedProposal proposal, boolean chaincodeError) {
        ENDORSER_ENDORSEMENT_FAILURES
                .in(meters, proposal.channel(), chaincode(proposal), Boolean.toString(chaincodeError))
                .increment();
    }

    private String chaincode(UnpackedProposal proposal) {
        return names.label(proposal.channel(), proposal.chaincode());
    }
}
