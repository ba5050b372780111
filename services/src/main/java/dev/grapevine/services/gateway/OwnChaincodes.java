package dev.grapevine.services.gateway;

import dev.grapevine.proto.MspId;
import dev.grapevine.services.endorser.EndorserService;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * This node beside the others, with the chaincodes that run on it.
 *
 * @param node as clients are told of it
 */
record OwnChaincodes(EndorserService endorser, RemoteNode node) {
    /** Unsigned. */
    private static final long HIGHEST = -1;

    MspId organisation() {
        return node.organisation();
    }

    boolean have(String channel, String chaincode) {
        return endorser.runs(chaincode) || endorser.applications(channel).contains(chaincode);
    }

    /** This node as one that can be asked to run chaincodes; it comes before all others, since no network is between. */
    RemoteEndorser among(String channel) {
        return new RemoteEndorser(endorser.self().pkiId(), HIGHEST, endorser.applications(channel), node);
    }

    /** Runs one. Never fails; the answer says what went wrong. */
    CompletableFuture<EndorserAnswer> ask(SignedProposal proposal) {
        CompletableFuture<EndorserAnswer> answer = new CompletableFuture<>();
        endorser.processProposal(proposal, new StreamObserver<>() {
            @Override
            public void onNext(ProposalResponse response) {
                answer.complete(EndorserAnswer.of(response));
            }

            @Override
            public void onError(Throwable failure) {
                answer.complete(EndorserAnswer.of(failure));
            }

            @Override
            public void onCompleted() {
                // The answer was there before.
            }
        });
        return answer;
    }
}
