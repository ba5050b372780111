package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.proto.ChannelId;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** A stream of a peer's blocks or chaincode events. Its handler runs on the connection's network thread, so nothing delays the arrival's time. */
public final class EventStream<R> extends ClientCall.Listener<R> {
    private final AtomicLong received = new AtomicLong();
    private final CompletableFuture<Status> ended = new CompletableFuture<>();
    private final String method;
    private final ClientCall<?, R> call;
    private final BiConsumer<EventStream<R>, R> handler;

    private EventStream(String method, ClientCall<?, R> call, BiConsumer<EventStream<R>, R> handler) {
        this.method = method;
        this.call = call;
        this.handler = handler;
    }

    /** Follows a channel from a block on, with one of Deliver's methods. A response with a status ends the stream. */
    public static EventStream<DeliverResponse> ofBlocks(
            Connection client,
            MethodDescriptor<Envelope, DeliverResponse> method,
            ChannelId channel,
            long first,
            Consumer<DeliverResponse> handler) {
        SeekInfo.Builder seek = SeekInfo.newBuilder();
        seek.getStartBuilder().getSpecifiedBuilder().setNumber(first);
        seek.getStopBuilder().getSpecifiedBuilder().setNumber(Long.MAX_VALUE);
        Envelope request = client.envelope(
                HeaderType.DELIVER_SEEK_INFO, channel.name(), seek.build().toByteString());
        return open(client, method, request, (stream, response) -> {
            if (response.hasStatus()) {
                stream.end(Status.ABORTED.withDescription(response.getStatus().name()));
            } else {
                handler.accept(response);
            }
        });
    }

    /** Returns a request for the chaincode events from a block on. */
    public static ChaincodeEventsRequest.Builder eventsFrom(long block) {
        ChaincodeEventsRequest.Builder request = ChaincodeEventsRequest.newBuilder();
        request.getStartPositionBuilder().getSpecifiedBuilder().setNumber(block);
        return request;
    }

    /** Follows the events of the {@link LoadChaincode} in the first channel. */
    public static EventStream<ChaincodeEventsResponse> ofEvents(
            Connection client,
            ChaincodeEventsRequest.Builder position,
            BiConsumer<EventStream<ChaincodeEventsResponse>, ChaincodeEventsResponse> handler) {
        ByteString request = position.setChannelId(Testbed.CHANNEL)
                .setChaincodeId(LoadChaincode.NAME)
                .setIdentity(client.identity().serialized())
                .build()
                .toByteString();
        SignedChaincodeEventsRequest signed = SignedChaincodeEventsRequest.newBuilder()
                .setRequest(request)
                .setSignature(client.identity().sign(request))
                .build();
        return open(client, GatewayGrpc.getChaincodeEventsMethod(), signed, handler);
    }

    private static <Q, R> EventStream<R> open(
            Connection client, MethodDescriptor<Q, R> method, Q request, BiConsumer<EventStream<R>, R> handler) {
        ClientCall<Q, R> call = client.channel().newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
        EventStream<R> stream = new EventStream<>(String.valueOf(method.getBareMethodName()), call, handler);
        call.start(stream, new Metadata());
        call.sendMessage(request);
        call.halfClose();
        call.request(Integer.MAX_VALUE);
        return stream;
    }

    @Override
    public void onMessage(R response) {
        handler.accept(this, response);
        received.incrementAndGet();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ended.complete(status);
    }

    /** Returns the name of the gRPC method. */
    public String method() {
        return method;
    }

    public long received() {
        return received.get();
    }

    /** Returns a future that completes with the first status that has ended the stream. */
    public CompletableFuture<Status> ended() {
        return ended;
    }

    /** Cancels the stream, and reports this status as its end. */
    public void end(Status status) {
        ended.complete(status);
        call.cancel(status.toString(), null);
    }
}
