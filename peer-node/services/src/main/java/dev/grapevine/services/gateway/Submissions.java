package dev.grapevine.services.gateway;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.state.deliver.AddressOverride;
import io.grpc.Status.Code;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;

/**
 * Takes signed transactions to the ordering service of their channel, if their creators may write there.
 *
 * @param overrides of the addresses of ordering nodes
 */
record Submissions(ServedChannels channels, VisiblePeers peers, Ordering ordering, List<AddressOverride> overrides) {
    private static final String RESOURCE = "gateway/Submit";

    /** Done when the ordering service has accepted the transaction. Whether it is valid shows when it is committed. */
    CompletableFuture<SubmitResponse> submit(SubmitRequest request) {
        if (!request.hasPreparedTransaction()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "a prepared transaction is required");
        }
        Envelope transaction = request.getPreparedTransaction();
        if (transaction.getSignature().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "prepared transaction must be signed");
        }
        ServedChannel channel = channels.find(request.getChannelId())
                .orElseThrow(() -> GatewayErrors.of(
                        Code.FAILED_PRECONDITION, "this peer is not in a channel '" + request.getChannelId() + "'"));
        channel.authorise(RESOURCE, signed(transaction, request.getChannelId())).ifPresent(refusal -> {
            throw GatewayErrors.of(
                    Code.ABORTED, "the transaction's creator may not write to the channel: " + refusal.detail());
        });
        return ordering.order(
                OrderingService.of(channel.config(), overrides),
                transaction,
                () -> channel.readable()
                        .committed(
                                TransactionParser.id(transaction.toByteString()).toStringUtf8()),
                () -> peers.inChannel(channel.id())
                        .thenApply(visible -> SecondCopy.isAllowed(
                                transaction,
                                visible,
                                channel.config().application().organisations().size())));
    }

    /** A transaction of this channel is being endorsed, and is likely to be submitted next. */
    void expect(ServedChannel channel) {
        ChannelConfig config = channel.config();
        if (OrderingService.needsQuorum(config)) {
            ordering.prepare(OrderingService.of(config, overrides));
        }
    }

    /** The envelope as its creator has signed it. Ordering nodes look at it again; they are spared what strangers send. */
    private static SignedData signed(Envelope transaction, String channel) {
        try {
            Payload payload = BoundedParser.parse(transaction.getPayload(), Payload.getDefaultInstance());
            ChannelHeader header =
                    BoundedParser.parse(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance());
            if (!header.getChannelId().equals(channel)) {
                throw GatewayErrors.of(
                        Code.INVALID_ARGUMENT,
                        "the transaction is for channel '" + header.getChannelId() + "', the request for '" + channel
                                + "'");
            }
            SignatureHeader signature =
                    BoundedParser.parse(payload.getHeader().getSignatureHeader(), SignatureHeader.getDefaultInstance());
            return new SignedData(signature.getCreator(), transaction.getPayload(), transaction.getSignature());
        } catch (InvalidProtocolBufferException e) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "the prepared transaction does not parse: " + e.getMessage());
        }
    }
}
