package dev.grapevine.services.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/**
 * Hands a transaction to one ordering node.
 *
 * @param patience for one ordering node
 */
record Broadcast(RemoteCalls calls, Duration patience) {
    /** Fabric's words of a BFT node that has the transaction from another ordering node already. */
    private static final String KNOWN = "failed to submit request: request already exists";

    private static final int CLIENT_ERRORS = 400;
    private static final int SERVER_ERRORS = 500;

    /**
     * The answer of an ordering node, or why there is none.
     *
     * @param refused the node blames the transaction, so other nodes will refuse it, too
     */
    record Outcome(boolean accepted, boolean refused, ErrorDetail detail) {}

    /** Never fails; the outcome says what went wrong. */
    CompletableFuture<Outcome> send(RemoteNode orderer, Envelope transaction) {
        return calls.ask(orderer, AtomicBroadcastGrpc.getBroadcastMethod(), transaction, patience)
                .handle((response, failure) -> failure == null
                        ? outcome(orderer, response)
                        : new Outcome(false, false, orderer.detail(GatewayErrors.describe(failure))));
    }

    private static Outcome outcome(RemoteNode orderer, BroadcastResponse response) {
        int status = response.getStatusValue();
        boolean accepted = response.getStatus() == org.hyperledger.fabric.protos.common.Status.SUCCESS
                || response.getInfo().equals(KNOWN);
        return new Outcome(
                accepted,
                status >= CLIENT_ERRORS && status < SERVER_ERRORS,
                orderer.detail("received unsuccessful response from orderer: status=" + response.getStatus() + ", info="
                        + response.getInfo()));
    }
}
