package dev.grapevine.services.gateway;

import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Status.Code;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** Unpacks proposals and checks the rights of their creators, so that other peers are not bothered with proposals that must fail. */
record ProposalGate(ServedChannels channels) {
    private static final String PROPOSE = "peer/Propose";

    /**
     * A proposal in a channel of ours.
     *
     * @param stale finds results that are older than the proposal; empty if this node has no state to tell by
     */
    record Proposed(UnpackedProposal proposal, ServedChannel channel, Optional<StaleReads> stale) {
        String chaincode() {
            return proposal.chaincode();
        }

        /** Says why this node has no state of the channel; empty if it has one. */
        Optional<NoStateException> noState() {
            try {
                if (stale.isEmpty()) {
                    var unused = channel.state();
                }
                return Optional.empty();
            } catch (NoStateException refusal) {
                return Optional.of(refusal);
            }
        }
    }

    /**
     * Reads a proposal.
     *
     * @param unknown the code for a channel that this node is not in
     * @throws io.grpc.StatusRuntimeException if the proposal is malformed, or not for a channel of ours
     */
    Proposed read(SignedProposal signed, Code unknown) {
        if (signed.getProposalBytes().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "the proposed transaction must contain a signed proposal");
        }
        UnpackedProposal proposal;
        try {
            proposal = UnpackedProposal.unpack(signed, this::checkMember);
            proposal.requireGoodHeader();
        } catch (ProposalException malformed) {
            throw GatewayErrors.of(
                    Code.INVALID_ARGUMENT, "failed to unpack transaction proposal: " + malformed.getMessage());
        }
        if (proposal.channel().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "no channel id provided");
        }
        ServedChannel channel = channels.find(proposal.channel())
                .orElseThrow(
                        () -> GatewayErrors.of(unknown, "this peer is not in a channel '" + proposal.channel() + "'"));
        CallTimes.name(channel.name(), proposal.transactionId());
        return new Proposed(proposal, channel, stale(channel));
    }

    private Optional<Rejection> checkMember(String channel, SignedData creator) {
        return channels.find(channel)
                .map(found -> found.checkMember(creator))
                .orElseGet(() ->
                        Optional.of(new Rejection("unknown-channel", "this peer is not in the proposal's channel")));
    }

    private static Optional<StaleReads> stale(ServedChannel channel) {
        try {
            return Optional.of(new StaleReads(channel.state()));
        } catch (NoStateException noState) {
            return Optional.empty();
        }
    }

    /** Chaincodes that are part of a peer have a rule for each function, which the endorser applies. */
    private static String resource(UnpackedProposal proposal) {
        return VisiblePeer.isOnEveryPeer(proposal.chaincode())
                ? proposal.chaincode() + "/" + proposal.function()
                : PROPOSE;
    }

    /** Why the creator may not make a proposal; empty if the creator may. */
    static Optional<String> refusal(Proposed proposed) {
        SignedData creator = proposed.proposal().creator();
        return proposed.channel()
                .authorise(resource(proposed.proposal()), creator)
                .map(why -> proposed.channel()
                        .checkMember(creator)
                        .map(stranger -> "error validating proposal: " + stranger.detail())
                        .orElseGet(() -> why.detail() + "; access denied"));
    }
}
