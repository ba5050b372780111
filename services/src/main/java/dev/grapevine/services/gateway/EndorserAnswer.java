package dev.grapevine.services.gateway;

import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/**
 * An endorser's answer to a proposal, judged as Fabric's gateway does.
 *
 * @param code OK if the chaincode succeeded; else what a client is told
 * @param isFinal whether other endorsers would say the same
 */
record EndorserAnswer(ProposalResponse response, Code code, String message, boolean isFinal) {
    private static final int OK = 200;
    private static final int ERRORS = 400;
    private static final int SERVER_ERROR = 500;

    /**
     * All that a peer can know better than this node has, which has judged the proposal before. Another refusal speaks of that peer alone: it rebuilds its
     * ledgers, has too much to do, or has another clock or an older configuration.
     */
    private static final String DUPLICATE = "duplicate transaction found";

    static EndorserAnswer of(ProposalResponse response) {
        int status = response.getResponse().getStatus();
        String message = response.getResponse().getMessage();
        if (status >= OK && status < ERRORS) {
            return new EndorserAnswer(response, Code.OK, "", true);
        }
        // The peer itself failed if there is no result of a chaincode.
        return status == SERVER_ERROR && response.getPayload().isEmpty()
                ? new EndorserAnswer(response, Code.ABORTED, message, false)
                : new EndorserAnswer(response, Code.UNKNOWN, "chaincode response " + status + ", " + message, true);
    }

    static EndorserAnswer of(Throwable failure) {
        if (Refusals.cause(failure) instanceof StatusRuntimeException refusal) {
            String said = String.valueOf(refusal.getStatus().getDescription());
            if (said.startsWith(DUPLICATE)) {
                return new EndorserAnswer(ProposalResponse.getDefaultInstance(), Code.FAILED_PRECONDITION, said, true);
            }
        }
        return new EndorserAnswer(
                ProposalResponse.getDefaultInstance(), Code.UNAVAILABLE, Refusals.describe(failure), false);
    }

    boolean isSuccess() {
        return code == Code.OK;
    }
}
