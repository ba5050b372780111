package dev.grapevine.chaincode.endorse;

import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.cache.LabelLimit;
import java.util.ArrayList;
import java.util.List;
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
        meters.counter("endorser_proposals_received").increment();
    }

    /** A proposal was malformed, or not signed by a member of its channel. */
    public void invalid() {
        meters.counter("endorser_proposal_validation_failures").increment();
    }

    /**
     * A proposal has passed all checks and been answered.
     *
     * @param success whether the proposal is endorsed or, outside a channel, has a chaincode's response with any status
     * @param begun by {@link System#nanoTime}
     */
    public void answered(UnpackedProposal proposal, boolean success, long begun) {
        if (success) {
            meters.counter("endorser_successful_proposals").increment();
        }
        meters.histogram("endorser_proposal_duration", labels(proposal, "success", Boolean.toString(success)))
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
                failed("endorser_endorsement_failures", proposal, "chaincodeerror", "false");
            } else if (!unchanged) {
                failed("endorser_proposal_simulation_failures", proposal);
            }
            answered(
                    proposal,
                    unchanged && (proposal.channel().isEmpty() ? answer.isOfChaincode() : answer.isSuccess()),
                    begun);
        });
    }

    /** Counts a failure under Fabric's name for its kind, by channel, chaincode and further labels. */
    void failed(String name, UnpackedProposal proposal, String... more) {
        meters.counter(name, labels(proposal, more)).increment();
    }

    private String[] labels(UnpackedProposal proposal, String... more) {
        List<String> labels = new ArrayList<>(List.of(
                "channel", proposal.channel(), "chaincode", names.label(proposal.channel(), proposal.chaincode())));
        labels.addAll(List.of(more));
        return labels.toArray(String[]::new);
    }
}
