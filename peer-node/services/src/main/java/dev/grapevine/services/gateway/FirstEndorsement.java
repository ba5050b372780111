package dev.grapevine.services.gateway;

import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/**
 * The endorsement that shows what a transaction touches, and so whose endorsements it needs.
 *
 * @param endorser the peer that gave the endorsement
 */
record FirstEndorsement(VisiblePeer endorser, ProposalResponse response) {
    /** Asks one endorser after the other until one succeeds. */
    static CompletableFuture<FirstEndorsement> ask(
            ProposalCalls calls, Proposed proposed, List<VisiblePeer> endorsers) {
        List<ErrorDetail> details = new ArrayList<>();
        return calls.<FirstEndorsement>askInTurn(endorsers, proposed, (endorser, answer) -> {
                    if (answer.isSuccess()) {
                        return Optional.of(new FirstEndorsement(endorser, answer.response()));
                    }
                    details.add(answer.detail());
                    return Optional.empty();
                })
                .thenApply(first -> first.orElseThrow(() -> failure(details)));
    }

    static RuntimeException failure(List<ErrorDetail> details) {
        return GatewayErrors.of(
                Code.ABORTED, "failed to endorse transaction, see attached details for more info", details);
    }

    /** The chaincodes and collections that the transaction touches; if the endorser does not say, no more than the chaincode itself. */
    ChaincodeInterest interest(String chaincode) {
        return response.getInterest().getChaincodesCount() > 0 ? response.getInterest() : interestIn(chaincode);
    }

    static ChaincodeInterest interestIn(String chaincode) {
        ChaincodeInterest.Builder interest = ChaincodeInterest.newBuilder();
        interest.addChaincodesBuilder().setName(chaincode);
        return interest.build();
    }
}
