package dev.grapevine.chaincode.server;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.launch.LaunchException;
import java.util.concurrent.CompletableFuture;

/** One launch's permission to register, which serves one stream. Safe from any thread. */
public final class Registration {
    private final PeerConnection connection;
    private final CompletableFuture<ChaincodeStream> ready = new CompletableFuture<>();

    Registration(PeerConnection connection) {
        this.connection = connection;
    }

    public PeerConnection connection() {
        return connection;
    }

    /** Completes when the chaincode has registered. */
    public CompletableFuture<ChaincodeStream> ready() {
        return ready;
    }

    /** Fails the launch because its process has exited. After the chaincode has registered, this has no effect. */
    public void exited(String reason) {
        ready.completeExceptionally(new LaunchException("chaincode registration failed", reason));
    }

    /** Withdraws the permission if it has not been used. */
    public void withdraw(String reason) {
        ready.completeExceptionally(new LaunchException("", reason));
    }

    /** Withdraws the permission, and ends the stream if there is one. */
    public void end(String reason) {
        withdraw(reason);
        CompletableFuture<Void> unused = ready.thenAccept(stream -> stream.end(reason));
    }
}
