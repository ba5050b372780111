package dev.grapevine.services.gateway;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.access.TransactionStatus;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Context;
import io.grpc.Status.Code;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Tells what became of a transaction, once it is committed here. A sibling tells it if this ledger cannot. */
record CommitStatuses(ServedChannels channels, SiblingGateways siblings) {
    private static final String RESOURCE = "gateway/CommitStatus";

    /** Done when the transaction is committed; a caller that stops waiting cancels the future. */
    CompletableFuture<CommitStatusResponse> answer(SignedCommitStatusRequest signed) {
        CommitStatusRequest request =
                SignedRequests.parse(signed.getRequest(), CommitStatusRequest.getDefaultInstance(), "commit status");
        if (request.getIdentity().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "no identity provided");
        }
        if (request.getChannelId().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "no channel ID provided");
        }
        if (request.getTransactionId().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "transaction ID should not be empty");
        }
        ServedChannel channel = SignedRequests.authorise(
                channels,
                request.getChannelId(),
                RESOURCE,
                new SignedData(request.getIdentity(), signed.getRequest(), signed.getSignature()));
        CallTimes.name(channel.name(), request.getTransactionId());
        channel.config()
                .orderer()
                .ifPresent(orderer -> CallTimes.expect(orderer.batch().timeout()));
        CompletableFuture<TransactionStatus> status = channel.readable().committed(request.getTransactionId());
        CompletableFuture<CommitStatusResponse> answer = CallTimes.measure("commit", "", () -> status)
                .thenApply(CommitStatuses::response)
                .exceptionallyComposeAsync(
                        failure -> {
                            if (channel.ledger().isClosed()) {
                                return CompletableFuture.failedFuture(GatewayErrors.channelClosed());
                            }
                            return failure.getCause() instanceof ReadRefusedException refusal
                                    ? siblings.relay(channel, GatewayGrpc.getCommitStatusMethod(), signed, refusal)
                                    : CompletableFuture.failedFuture(failure);
                        },
                        Context.current().fixedContextExecutor(Runnable::run));
        // The cancelling of what follows from a future does not reach the future.
        CompletableFuture<CommitStatusResponse> unused = answer.whenComplete((done, failure) -> status.cancel(false));
        return answer;
    }

    private static CommitStatusResponse response(TransactionStatus status) {
        if (status.code() == TxValidationCode.NOT_VALIDATED) {
            throw new NoStateException("the transaction is committed at " + status.place()
                    + ", but this peer does not validate the channel, and its log says why: ask another peer");
        }
        return CommitStatusResponse.newBuilder()
                .setResult(status.code())
                .setBlockNumber(status.place().block())
                .build();
    }
}
