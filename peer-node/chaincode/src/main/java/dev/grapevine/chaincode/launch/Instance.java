package dev.grapevine.chaincode.launch;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import java.util.concurrent.CompletableFuture;

/** One run of a chaincode: a connection to a service, a process or a container. Safe from any thread. */
public interface Instance {
    /** Completes when the chaincode has registered, and fails if it exits or disconnects before. After that only the stream counts. */
    CompletableFuture<ChaincodeStream> ready();

    /**
     * Ends the stream, and the chaincode if this peer has started it. Called once for every instance, even one that has failed, on a thread that
     * may wait.
     *
     * @param reason why the stream ends
     * @return completes within a bounded time, when the chaincode is gone and another one can take its place
     */
    CompletableFuture<Void> stop(String reason);

    /** Takes the place of {@link #stop} if the launch has failed or the chaincode has disconnected, and keeps what may explain that. */
    default CompletableFuture<Void> stopAfterFailure(String reason) {
        return stop(reason);
    }

    /** Lines for the log that say how a failed chaincode has ended and what it has printed, as far as the log does not show that already. */
    default String lastOutput() {
        return "";
    }
}
