package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.FrameStream;
import dev.grapevine.comm.grpc.admission.InboundCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes inbound streams from gRPC and hands them over on the loop. */
final class ServerStreams implements ServerCallHandler<ByteString, ByteString> {
    private final Scheduler scheduler;
    private final ByteString ownTlsHash;
    private volatile @Nullable Consumer<FrameStream> acceptor;

    ServerStreams(Scheduler scheduler, ByteString ownTlsHash) {
        this.scheduler = scheduler;
        this.ownTlsHash = ownTlsHash;
    }

    /** @param newAcceptor null to refuse streams */
    void accept(@Nullable Consumer<FrameStream> newAcceptor) {
        acceptor = newAcceptor;
    }

    @Override
    public ServerCall.Listener<ByteString> startCall(ServerCall<ByteString, ByteString> call, Metadata headers) {
        Consumer<FrameStream> to = acceptor;
        if (to == null) {
            call.close(Status.UNAVAILABLE.withDescription("not accepting gossip"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        call.setOnReadyThreshold(GrpcTransport.READY_THRESHOLD);
        call.sendHeaders(new Metadata());
        ServerStream stream = new ServerStream(call, scheduler, InboundCall.of(call), ownTlsHash);
        scheduler.execute(() -> to.accept(stream));
        return stream.fromGrpc();
    }
}
