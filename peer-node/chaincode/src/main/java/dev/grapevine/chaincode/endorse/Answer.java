package dev.grapevine.chaincode.endorse;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * What a peer says to a proposal.
 *
 * @param response of the chaincode, or of the peer if the chaincode did not answer
 * @param payload a serialised protos.ProposalResponsePayload. Where the chaincode itself refuses, gateways learn from it that no other peer need be asked
 * @param endorsed whether the payload is to be signed
 * @param interest whose endorsements are needed
 * @param privateData what has to be with other members of its collections before the answer is given
 */
public record Answer(
        Response response,
        Optional<ByteString> payload,
        boolean endorsed,
        Optional<ChaincodeInterest> interest,
        List<PrivateWriteSet> privateData) {
    private static final int REFUSED = 400;
    private static final int ERROR = 500;

    /**
     * Replaces an endorsement for which no client waits, because building and signing it would delay those who do wait. The status is a client's error, so
     * this peer's gateway still learns that the chaincode responds.
     */
    public static final Answer ABANDONED = bare(REFUSED, "no client waits for this endorsement any more");

    /** A refusal of the peer, after which gateways ask another peer. */
    public static Answer refusal(String why) {
        return bare(ERROR, why);
    }

    /** A refusal because of this peer's ledger. Its wording makes it an error for clients that ask another peer only after one. */
    public static Answer unfit(String why) {
        return refusal(why.endsWith("another peer") ? why : why + "; try another peer");
    }

    private static Answer bare(int status, String why) {
        return new Answer(
                Response.newBuilder().setStatus(status).setMessage(why).build(),
                Optional.empty(),
                false,
                Optional.empty(),
                List.of());
    }

    /** The answer of a system chaincode that reads and writes no state. */
    public static Answer ofSystemChaincode(UnpackedProposal proposal, Response response) {
        return AnswerBuilder.ofSystemChaincode(proposal, response);
    }

    /** Whether the chaincode itself has answered, and not the peer in its place. */
    public boolean isOfChaincode() {
        return payload.isPresent() || response.getStatus() < ERROR;
    }

    boolean isSuccess() {
        return response.getStatus() < REFUSED;
    }

    boolean isClientError() {
        return response.getStatus() >= REFUSED && response.getStatus() < ERROR;
    }

    /** The answer without an endorsement, for a client that wants only the result. */
    public ProposalResponse unsigned() {
        ProposalResponse.Builder answer = ProposalResponse.newBuilder().setResponse(response);
        interest.ifPresent(answer::setInterest);
        payload.ifPresent(answer::setPayload);
        return answer.build();
    }

    /**
     * The answer for the client. An endorsement signs payload and identity, as Fabric's own endorsement plugin does.
     *
     * @return fails with UNAVAILABLE if a remote key cannot sign, so that a gateway tries another peer
     */
    public CompletableFuture<ProposalResponse> signedBy(SigningIdentity peer) {
        ProposalResponse answer = unsigned();
        if (!endorsed) {
            return CompletableFuture.completedFuture(answer);
        }
        return peer.endorseAsync(answer.getPayload().concat(peer.serialized())).handle((signature, failure) -> {
            if (failure != null) {
                // The reason is in the peer's log and health check. It names the HSM, which is no business of a client.
                throw Status.UNAVAILABLE
                        .withDescription("this peer's key cannot sign the endorsement now; try another peer")
                        .asRuntimeException();
            }
            return answer.toBuilder()
                    .setVersion(1)
                    .setEndorsement(Endorsement.newBuilder()
                            .setEndorser(peer.serialized())
                            .setSignature(signature))
                    .build();
        });
    }

    /** Without contents, which may be private. */
    @Override
    public String toString() {
        return "answer " + response.getStatus() + (endorsed ? ", endorsed" : "");
    }
}
