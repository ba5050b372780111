package dev.grapevine.services.gateway;

import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.jspecify.annotations.Nullable;

/**
 * An endorser's answer to a proposal, judged as Fabric's gateway does.
 *
 * @param code OK if the chaincode succeeded; else what a client is told
 * @param isFinal whether other endorsers would say the same
 */
record EndorserAnswer(RemoteNode endorser, ProposalResponse response, Code code, String message, boolean isFinal) {
    private static final int OK = 200;
    private static final int ERRORS = 400;
    private static final int SERVER_ERROR = 500;

    /**
     * The only refusal that other endorsers would repeat, since the gateway has judged the proposal already. Any other refusal concerns that
     * endorser alone, which rebuilds its ledgers, has too much to do, or has another clock or an older configuration.
     */
    private static final String DUPLICATE = "duplicate transaction found";

    static EndorserAnswer of(RemoteNode endorser, @Nullable ProposalResponse response, @Nullable Throwable failure) {
        if (response == null) {
            return of(endorser, Objects.requireNonNull(failure));
        }
        int status = response.getResponse().getStatus();
        String message = response.getResponse().getMessage();
        if (status >= OK && status < ERRORS) {
            return new EndorserAnswer(endorser, response, Code.OK, "", true);
        }
        // The peer itself failed if there is no result of a chaincode.
        return status == SERVER_ERROR && response.getPayload().isEmpty()
                ? new EndorserAnswer(endorser, response, Code.ABORTED, message, false)
                : new EndorserAnswer(
                        endorser, response, Code.UNKNOWN, "chaincode response " + status + ", " + message, true);
    }

    private static EndorserAnswer of(RemoteNode endorser, Throwable failure) {
        if (GatewayErrors.cause(failure) instanceof StatusRuntimeException refusal) {
            String said = String.valueOf(refusal.getStatus().getDescription());
            if (said.startsWith(DUPLICATE)) {
                return new EndorserAnswer(
                        endorser, ProposalResponse.getDefaultInstance(), Code.FAILED_PRECONDITION, said, true);
            }
        }
        return new EndorserAnswer(
                endorser,
                ProposalResponse.getDefaultInstance(),
                Code.UNAVAILABLE,
                GatewayErrors.describe(failure),
                false);
    }

    ErrorDetail detail() {
        return endorser.detail(message);
    }

    /** Whether the chaincode failed for want of a private value, which another peer may have. */
    boolean lacksPrivateData() {
        return message.contains(Simulator.NOT_AVAILABLE);
    }

    boolean isSuccess() {
        return code == Code.OK;
    }
}
