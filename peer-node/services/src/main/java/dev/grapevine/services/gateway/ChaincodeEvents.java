package dev.grapevine.services.gateway;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.deliver.AuthorisedReader;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Status.Code;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Clock;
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
        long first = start(
                channel, request.getAfterTransactionId(), position(request.getStartPosition(), channel.readable()));
        DeliverChain chain = channel.forReadersOf(RESOURCE);
        EventStream.Selection selection =
                new EventStream.Selection(request.getChaincodeId(), first, request.getAfterTransactionId());
        new EventStream(client, chain, new AuthorisedReader(chain, caller, clock), selection, executor).begin();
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

    /**
     * The block of the client's last transaction if this peer knows it, else the requested position. If that block was pruned, the stream
     * fails rather than skip the events since then.
     */
    private static long start(ServedChannel channel, String after, long position) {
        return channel.chain().position(after).map(TransactionPosition::block).orElse(position);
    }
}
