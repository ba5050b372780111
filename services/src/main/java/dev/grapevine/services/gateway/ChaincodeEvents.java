package dev.grapevine.services.gateway;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.deliver.AuthorisedReader;
import io.grpc.Status.Code;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;

/**
 * Streams the events of a chaincode, from where the client wants them.
 *
 * @param executor where blocks are read; its tasks may wait for the disk
 */
record ChaincodeEvents(ServedChannels channels, Executor executor, Clock clock) {
    private static final String RESOURCE = "gateway/ChaincodeEvents";

    void stream(SignedChaincodeEventsRequest signed, ServerCallStreamObserver<ChaincodeEventsResponse> client) {
        ChaincodeEventsRequest request = SignedRequests.parse(
                signed.getRequest(), ChaincodeEventsRequest.getDefaultInstance(), "chaincode events");
        SignedData caller = new SignedData(request.getIdentity(), signed.getRequest(), signed.getSignature());
        ServedChannel channel = SignedRequests.authorise(channels, request.getChannelId(), RESOURCE, caller);
        if (request.getChaincodeId().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "the request must name a chaincode");
        }
        long position = position(request.getStartPosition(), channel.readable());
        EventStream events = new EventStream(
                client,
                new EventSelection(request.getChaincodeId(), request.getAfterTransactionId()),
                new AuthorisedReader(channel.forReadersOf(RESOURCE), caller, clock));
        events.watchClient();
        CompletableFuture<Void> unused = start(channel.readable(), request.getAfterTransactionId(), position)
                .thenAccept(first -> channel.readable()
                        .blocks(Height.ofBlock(first), executor)
                        .subscribe(events))
                .exceptionally(failure -> {
                    events.onError(failure);
                    return null;
                });
    }

    private static long position(SeekPosition position, ChannelLedger ledger) {
        return switch (position.getTypeCase()) {
            case SPECIFIED -> position.getSpecified().getNumber();
            case NEXT_COMMIT, TYPE_NOT_SET -> ledger.height();
            default ->
                throw GatewayErrors.of(
                        Code.INVALID_ARGUMENT,
                        "invalid start position type: " + position.getTypeCase()
                                + "; there are SPECIFIED, with a block number, and NEXT_COMMIT");
        };
    }

    /** The block of the client's last transaction if this peer has that transaction, else the requested position. */
    private static CompletableFuture<Long> start(ChannelLedger ledger, String after, long position) {
        return after.isEmpty()
                ? CompletableFuture.completedFuture(position)
                : ledger.transaction(after)
                        .thenApply(found -> found.map(CommittedTransaction::place)
                                .map(Height::block)
                                .orElse(position));
    }
}
