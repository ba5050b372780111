package dev.grapevine.chaincode.connection;

import com.google.common.base.Throwables;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.LaunchException;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** The gRPC call that carries the stream to one chaincode service. */
final class ServiceCall extends ClientCall.Listener<ChaincodeMessage>
        implements ChaincodeStream.Wire, Outbox.Call, Instance {
    private static final MethodDescriptor<ChaincodeMessage, ChaincodeMessage> CONNECT =
            ChaincodeMessages.bounded(ChaincodeGrpc.getConnectMethod());

    private final PackageId id;
    private final ManagedChannel channel;
    private final ServiceAddress address;
    private final ChaincodeStream stream;
    private final ClientCall<ChaincodeMessage, ChaincodeMessage> call;
    private final Outbox outbox;

    /**
     * Must be made outside of any client's gRPC context, or the stream would end with that client's call.
     *
     * @param channel closed with the call
     */
    ServiceCall(ManagedChannel channel, ServiceAddress address, PackageId id, StreamSettings settings) {
        this.id = id;
        this.channel = channel;
        this.address = address;
        this.outbox = new Outbox(this, settings.memory());
        this.stream = new ChaincodeStream(id, settings, this);
        this.call = channel.newCall(CONNECT, CallOptions.DEFAULT);
    }

    /** Calls the service. */
    Instance begin() {
        synchronized (outbox) {
            call.start(this, new Metadata());
        }
        call.request(1);
        // A port that accepts connections and does not speak gRPC would keep the channel connecting for ever.
        CompletableFuture.delayedExecutor(address.dialTimeout().toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!stream.ready().isDone() && channel.getState(false) == ConnectivityState.CONNECTING) {
                        stream.end(unreachable("no connection within dial_timeout"));
                    }
                });
        return this;
    }

    static LaunchException failure(PackageId id, Throwable cause) {
        return LaunchException.of("connection to " + id + " failed", cause);
    }

    @Override
    public CompletableFuture<ChaincodeStream> ready() {
        return stream.ready().exceptionallyCompose(cause -> CompletableFuture.failedFuture(failure(id, cause)));
    }

    @Override
    public CompletableFuture<Void> stop(String reason) {
        stream.end(reason);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean offerLarge(ChaincodeMessage message) {
        return outbox.offerLarge(message);
    }

    @Override
    public Optional<CompletableFuture<?>> backlog() {
        return outbox.backlog();
    }

    @Override
    public void send(ChaincodeMessage message) {
        if (!outbox.offer(message)) {
            stream.end("the chaincode at " + address.address() + " does not read what it is sent; restart it");
        }
    }

    @Override
    public void onReady() {
        outbox.drain();
    }

    @Override
    public void close() {
        outbox.close();
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void write(ChaincodeMessage message) {
        call.sendMessage(message);
    }

    /** The end of the requests lets a shim stop in good order; a chaincode that ignores it is cut off a moment later. */
    @Override
    public void finish() {
        call.halfClose();
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run).execute(channel::shutdownNow);
    }

    @Override
    public void onMessage(ChaincodeMessage message) {
        stream.receive(message);
        if (!stream.ended().isDone()) {
            call.request(1);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        Throwable cause = status.getCause();
        String said = cause == null
                ? Objects.requireNonNullElse(
                        status.getDescription(), status.getCode().name())
                : String.valueOf(Throwables.getRootCause(cause).getMessage())
                        .replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
        if (stream.ready().isDone()) {
            stream.end("the stream to the chaincode at " + address.address() + " has ended: " + said
                    + "; see the chaincode's log");
        } else if (cause instanceof SSLException || (cause != null && cause.getCause() instanceof SSLException)) {
            stream.end("TLS with " + address.address() + " fails: " + said
                    + "; deploy the chaincode with the CA of its certificate, with a host name from that"
                    + " certificate, and with a client certificate if it requires one");
        } else {
            stream.end(unreachable(said));
        }
    }

    private String unreachable(String said) {
        return "no chaincode answers at " + address.address() + (address.tls().isPresent() ? " with" : " without")
                + " TLS: " + said + "; start it there, or deploy it with the address at which this peer reaches it";
    }
}
