package dev.grapevine.services.gateway;

import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.endorser.Proposal;
import io.grpc.Status.Code;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** Reads what clients propose, and lets those pass who may: other peers are not bothered with the rest. */
record ProposalGate(GatewayChannel.Source channels) {
    private static final String PROPOSE = "peer/Propose";

    /**
     * A proposal in a channel of ours.
     *
     * @param stale finds results that are older than the proposal; empty if this node has no state to tell by
     */
    record Proposed(SignedProposal signed, Proposal proposal, GatewayChannel channel, Optional<StaleReads> stale) {
        String chaincode() {
            return proposal.chaincode();
        }
    }

    /**
     * Reads a proposal.
     *
     * @param unknown the code for a channel that this node is not in
     * @throws io.grpc.StatusRuntimeException if it is none, or not for a channel of ours
     */
    Proposed read(SignedProposal signed, Code unknown) {
        if (signed.getProposalBytes().isEmpty()) {
            throw Refusals.of(Code.INVALID_ARGUMENT, "the proposed transaction must contain a signed proposal");
        }
        Verdict<Proposal> unpacked = Proposal.unpack(signed);
        if (!unpacked.isAccepted()) {
            throw Refusals.of(
                    Code.INVALID_ARGUMENT,
                    "failed to unpack transaction proposal: "
                            + unpacked.rejection().detail());
        }
        Proposal proposal = unpacked.value();
        if (proposal.channel().isEmpty()) {
            throw Refusals.of(Code.INVALID_ARGUMENT, "no channel id provided");
        }
        GatewayChannel channel = channels.find(proposal.channel(), resource(proposal))
                .orElseThrow(() -> Refusals.of(unknown, "this peer is not in a channel '" + proposal.channel() + "'"));
        return new Proposed(signed, proposal, channel, stale(channel));
    }

    private static Optional<StaleReads> stale(GatewayChannel channel) {
        try {
            return Optional.of(new StaleReads(channel.state().get()));
        } catch (IllegalStateException noState) {
            return Optional.empty();
        }
    }

    /** Chaincodes that are part of a peer have a rule for each function, which the peer applies that runs it. */
    private static String resource(Proposal proposal) {
        return RemoteEndorser.isOnEveryPeer(proposal.chaincode())
                ? proposal.chaincode() + "/" + proposal.function()
                : PROPOSE;
    }

    /** Why its creator may not propose this, if so. */
    static Optional<String> refusal(Proposed proposed) {
        return proposed.channel()
                .readers()
                .authorise(proposed.proposal().caller())
                .map(Rejection::detail)
                .map(why -> "error validating proposal: access denied: channel ["
                        + proposed.proposal().channel() + "]: " + why);
    }
}
