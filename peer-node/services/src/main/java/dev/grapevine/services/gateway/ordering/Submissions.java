package dev.grapevine.services.gateway.ordering;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.state.deliver.AddressOverride;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;

/** Takes signed transactions to the ordering service of their channel, if their creators may write there. */
public final class Submissions {
    private static final String RESOURCE = "gateway/Submit";

    private final ServedChannels channels;
    private final VisiblePeers peers;
    private final Siblings siblings;
    private final Ordering ordering;
    private final List<AddressOverride> overrides;
    private final Consumer<OrderedTransaction> ordered;

    /**
     * Connects to nobody yet.
     *
     * @param timeout for the response of one orderer or sibling
     * @param overrides of the addresses of ordering nodes
     * @param ordered told of each accepted transaction
     */
    public Submissions(
            ServedChannels channels,
            VisiblePeers peers,
            SigningIdentity self,
            Connections connections,
            Duration timeout,
            List<AddressOverride> overrides,
            Consumer<OrderedTransaction> ordered) {
        this.channels = channels;
        this.peers = peers;
        this.siblings = new Siblings(peers, self);
        this.ordering = new Ordering(new Broadcast(connections, timeout), connections);
        this.overrides = overrides;
        this.ordered = ordered;
    }

    /** Done when the ordering service has accepted the transaction. Whether it is valid shows when it is committed. */
    public CompletableFuture<SubmitResponse> submit(SubmitRequest request) {
        Optional<SignedData> querier = RelayProtocol.querier(request);
        if (querier.isPresent()) {
            return confirmRoute(channelOf(request), querier.get());
        }
        if (!request.hasPreparedTransaction()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "a prepared transaction is required");
        }
        Envelope transaction = request.getPreparedTransaction();
        if (transaction.getSignature().isEmpty()) {
            throw GatewayErrors.of(Code.INVALID_ARGUMENT, "prepared transaction must be signed");
        }
        ServedChannel channel = channelOf(request);
        channel.authorise(RESOURCE, signed(transaction, request.getChannelId())).ifPresent(refusal -> {
            throw GatewayErrors.of(
                    Code.PERMISSION_DENIED,
                    "the transaction's creator may not write to the channel: " + refusal.detail());
        });
        CallTimes.name(channel.name(), request.getTransactionId());
        ChannelConfig config = channel.config();
        long height = channel.chain().height();
        OrderingService service = OrderingService.of(config, overrides);
        CompletableFuture<SubmitResponse> answer = ordering.order(new Submitted(
                request,
                service,
                () -> channel.readable()
                        .committed(
                                TransactionParser.id(transaction.toByteString()).toStringUtf8()),
                SecondCopy.of(
                        transaction,
                        () -> peers.inChannel(channel.id()),
                        config.application().organisations().size()),
                RelayProtocol.isRelayed() ? Optional.empty() : Optional.of(() -> siblings.in(channel))));
        CompletableFuture<Void> unused = answer.thenRun(
                () -> ordered.accept(new OrderedTransaction(channel.id(), height, ordering.roundTrip(service))));
        return answer;
    }

    private ServedChannel channelOf(SubmitRequest request) {
        return channels.find(request.getChannelId())
                .orElseThrow(() -> GatewayErrors.of(
                        Code.FAILED_PRECONDITION, "this peer is not in a channel '" + request.getChannelId() + "'"));
    }

    /** Tells a sibling whether this peer could relay its submissions. */
    private CompletableFuture<SubmitResponse> confirmRoute(ServedChannel channel, SignedData querier) {
        channel.checkMember(querier).ifPresent(refusal -> {
            throw GatewayErrors.of(Code.PERMISSION_DENIED, refusal.detail());
        });
        return ordering.reaches(OrderingService.of(channel.config(), overrides)).thenApply(reached -> {
            if (!reached) {
                throw GatewayErrors.of(Code.FAILED_PRECONDITION, "this peer does not reach the ordering service");
            }
            return SubmitResponse.getDefaultInstance();
        });
    }

    /** A transaction of this channel is being endorsed, and is likely to be submitted next. */
    public void expect(ServedChannel channel) {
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
