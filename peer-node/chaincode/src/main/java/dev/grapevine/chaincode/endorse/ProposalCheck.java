package dev.grapevine.chaincode.endorse;

import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_DUPLICATE_TRANSACTION_FAILURES;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Rejection;
import java.util.Optional;

/** The checks that precede the execution of a proposal, with Fabric's order and texts. Thread-safe. */
public record ProposalCheck(JoinedChannels channels, Members members, EndorserMetrics metrics) {
    private static final String EXPIRED = "expired-certificate";

    /** Checks a creator as {@link Access#checkMember} does. */
    @FunctionalInterface
    public interface Members {
        Optional<Rejection> check(String channel, SignedData creator);
    }

    /**
     * Checks the channel, the header, the creator and the transaction ID.
     *
     * @return the refusal if the channel is not joined
     * @throws ProposalException if another check fails
     */
    public Optional<Answer> all(UnpackedProposal call) {
        Optional<Answer> refusal = channelAndHeader(call);
        if (refusal.isEmpty()) {
            requireMember(call);
            channels.find(call.channel()).ifPresent(channel -> requireNew(call, channel));
        }
        return refusal;
    }

    /** Makes the first two checks of {@link #all}, which verify no signature. */
    public Optional<Answer> channelAndHeader(UnpackedProposal call) {
        if (!call.channel().isEmpty() && channels.find(call.channel()).isEmpty()) {
            return Optional.of(Answer.refusal("channel '" + call.channel() + "' not found"));
        }
        try {
            call.requireGoodHeader();
            return Optional.empty();
        } catch (ProposalException e) {
            metrics.invalid();
            throw e;
        }
    }

    /** Requires a member of the proposal's channel, or of this peer's organisation if it names no channel. */
    public void requireMember(UnpackedProposal call) {
        members.check(call.channel(), call.creator()).ifPresent(why -> {
            metrics.invalid();
            throw why.reason().equals(EXPIRED)
                    ? new ProposalException("proposal client identity expired")
                    : UnpackedProposal.invalid(why.detail());
        });
    }

    private void requireNew(UnpackedProposal call, EndorsingChannel channel) {
        if (channel.hasTransaction(ByteString.copyFromUtf8(call.transactionId()))) {
            metrics.failed(ENDORSER_DUPLICATE_TRANSACTION_FAILURES, call);
            throw new ProposalException("duplicate transaction found [" + call.transactionId() + "]. Creator ["
                    + Hex.of(call.signature().getCreator()) + "]");
        }
    }
}
