package dev.grapevine.services.gateway;

import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.proto.Printable;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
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

    /** A Go peer's limit has no status code of its own, and a busy chaincode is reported in a response with status 500. */
    private static final Pattern OVERLOAD = Pattern.compile("exceeding concurrency limit|; try again");

    /** A message that exceeds a size limit has the status of an overload, but would be refused again. */
    private static final Pattern EXHAUSTED =
            Pattern.compile("RESOURCE_EXHAUSTED(?!.*(exceeds maximum size|larger than max|the request has))");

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

    /** Whether the chaincode has run to its end, with whichever result. */
    boolean isFromChaincode() {
        return code == Code.OK || code == Code.UNKNOWN;
    }

    /** Whether the endorser has too much to do, so that the same proposal may succeed later. */
    boolean isOverload() {
        return !isFinal
                && (OVERLOAD.matcher(message).find()
                        || EXHAUSTED.matcher(message).lookingAt());
    }

    /** Returns the error that tells a client to retry, if any of these answers reports an overload. */
    static Optional<RuntimeException> overloadAmong(List<EndorserAnswer> failures) {
        return failures.stream()
                .filter(EndorserAnswer::isOverload)
                .findFirst()
                .map(first -> GatewayErrors.of(
                        Code.UNAVAILABLE,
                        Printable.of(first.message()) + " (endorser "
                                + first.endorser().name() + ")",
                        details(failures)));
    }

    static List<ErrorDetail> details(List<EndorserAnswer> failures) {
        return failures.stream().map(EndorserAnswer::detail).toList();
    }

    /** Returns the failure of an endorser whose result differs from the first endorser's. */
    EndorserAnswer asMismatch() {
        return new EndorserAnswer(
                endorser,
                ProposalResponse.getDefaultInstance(),
                Code.ABORTED,
                "ProposalResponsePayloads do not match",
                false);
    }

    /** Returns the same failure without the response, which may be large. */
    EndorserAnswer withoutResponse() {
        return new EndorserAnswer(endorser, ProposalResponse.getDefaultInstance(), code, message, isFinal);
    }

    boolean isSuccess() {
        return code == Code.OK;
    }
}
