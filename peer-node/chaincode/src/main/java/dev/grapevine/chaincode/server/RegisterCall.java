package dev.grapevine.chaincode.server;

import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.connection.Outbox;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.comm.grpc.tls.Certificates;
import dev.grapevine.ledger.simulator.EndorsementException;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.jspecify.annotations.Nullable;

/** The gRPC call of one chaincode that has dialled the peer. */
final class RegisterCall extends ServerCall.Listener<ChaincodeMessage> implements ChaincodeStream.Wire, Outbox.Call {
    /** A shim registers as soon as its call has begun. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    /** The name of a package's file has its id in it, and is no longer than this. */
    private static final int MAX_ID = 255;

    /** Hears of refused calls. */
    @FunctionalInterface
    interface Refusals {
        void refused(String from, String reason);
    }

    private final ServerCall<ChaincodeMessage, ChaincodeMessage> call;
    private final Registry registry;
    private final StreamSettings settings;
    private final Refusals refusals;
    private final Outbox outbox;

    /** Completed by whichever comes first: the first message, the end of the call, or the timeout. */
    private final CompletableFuture<Void> introduced = new CompletableFuture<>();

    private volatile @Nullable ChaincodeStream stream;
    private volatile Status last = Status.UNAVAILABLE;

    RegisterCall(
            ServerCall<ChaincodeMessage, ChaincodeMessage> call,
            Registry registry,
            StreamSettings settings,
            Refusals refusals) {
        this.call = call;
        this.registry = registry;
        this.settings = settings;
        this.refusals = refusals;
        this.outbox = new Outbox(this, settings.memory());
    }

    RegisterCall begin() {
        call.sendHeaders(new Metadata());
        call.request(1);
        CompletableFuture<Void> unused = introduced
                .orTimeout(SILENCE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(silent -> {
                    refuse("no REGISTER has come within " + SILENCE.toSeconds() + " s");
                    return null;
                });
        return this;
    }

    @Override
    public void onMessage(ChaincodeMessage message) {
        if (introduced.complete(null)) {
            admit(message);
        }
        ChaincodeStream admitted = stream;
        if (admitted != null) {
            admitted.receive(message);
            if (!admitted.ended().isDone()) {
                call.request(1);
            }
        }
    }

    private void admit(ChaincodeMessage first) {
        String name = first.getType() == ChaincodeMessage.Type.REGISTER ? ChaincodeStream.claimedId(first) : "";
        if (name.isEmpty() || name.length() > MAX_ID) {
            refuse("First message needs to be a register");
            return;
        }
        PackageId id = new PackageId(name);
        try {
            ChaincodeStream candidate = new ChaincodeStream(id, settings, this);
            registry.admit(id, Certificates.presented(call.getAttributes()), candidate);
            stream = candidate;
        } catch (EndorsementException e) {
            refuse(e.text());
        }
    }

    private void refuse(String reason) {
        refusals.refused(
                String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)), Printable.of(reason));
        last = Status.UNKNOWN.withDescription(reason);
        outbox.close();
    }

    @Override
    public void onHalfClose() {
        onCancel();
    }

    /** This is all that gRPC reports when it has closed the call itself, because a message was malformed. */
    @Override
    public void onComplete() {
        end("the chaincode has sent a malformed message; check that it uses an official shim");
        onCancel();
    }

    @Override
    public void onCancel() {
        introduced.complete(null);
        end("the chaincode has disconnected; its output is in the peer's log if the peer has launched it");
        outbox.close();
    }

    private void end(String reason) {
        ChaincodeStream admitted = stream;
        if (admitted != null) {
            admitted.end(reason);
        }
    }

    @Override
    public void onReady() {
        outbox.drain();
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
            end("the chaincode does not read what it is sent");
        }
    }

    @Override
    public void close() {
        ChaincodeStream admitted = stream;
        if (admitted != null) {
            last = Status.UNAVAILABLE.withDescription(admitted.ended().getNow(""));
        }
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

    @Override
    public void finish() {
        call.close(last, new Metadata());
    }
}
