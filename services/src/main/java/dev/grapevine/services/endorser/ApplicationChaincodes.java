package dev.grapevine.services.endorser;

import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** The chaincodes of applications, as far as they run on this peer. Safe from any thread. */
public interface ApplicationChaincodes {
    /** Of a peer that runs none. */
    ApplicationChaincodes NONE = new ApplicationChaincodes() {
        @Override
        public Set<String> in(String channel) {
            return Set.of();
        }

        @Override
        public CompletableFuture<ProposalResponse> endorse(SignedProposal proposal) {
            return CompletableFuture.failedFuture(Status.UNIMPLEMENTED
                    .withDescription("this peer runs no chaincode")
                    .asRuntimeException());
        }
    };

    /** The names of those that can be invoked here in a channel. */
    Set<String> in(String channel);

    /** Has a proposal carried out, and signs what comes of it; fails with a {@link io.grpc.StatusRuntimeException}. */
    CompletableFuture<ProposalResponse> endorse(SignedProposal proposal);
}
