package dev.grapevine.services.gateway;

import dev.grapevine.base.Printable;
import dev.grapevine.comm.grpc.admission.ProposalRefusal;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
record EndorserAnswer(
        RemoteNode endorser,
        ProposalResponse response,
        Code code,
        String message,
        boolean isFinal,
        Set<Refusal> kinds) {
    private static final int OK = 200;
    private static final int ERRORS = 400;
    private static final int SERVER_ERROR = 500;
    private static final Pattern INCOMPLETE =
            Pattern.compile("could miss keys|serves no key history|key history is incomplete");

    static EndorserAnswer of(
            RemoteNode endorser, @Nullable ProposalResponse response, @Nullable Throwable failure, Metadata received) {
        if (response == null) {
            return of(endorser, Objects.requireNonNull(failure), received);
        }
        int status = response.getResponse().getStatus();
        String message = response.getResponse().getMessage();
        if (status >= OK && status < ERRORS) {
            return new EndorserAnswer(endorser, response, Code.OK, "", true, Set.of());
        }
        Set<Refusal> kinds = Refusal.of(received, message);
        if (ProposalRefusal.is(response)) {
            return new EndorserAnswer(endorser, response, Code.UNAVAILABLE, message, false, kinds);
        }
        // The peer itself failed if there is no result of a chaincode.
        return status == SERVER_ERROR && response.getPayload().isEmpty()
                ? new EndorserAnswer(endorser, response, Code.ABORTED, message, false, kinds)
                : new EndorserAnswer(
                        endorser, response, Code.UNKNOWN, "chaincode response " + status + ", " + message, true, kinds);
    }

    /**
     * A duplicate is the only refusal that other endorsers would repeat, since the gateway has checked the proposal already. Any other refusal
     * concerns that endorser alone, which rebuilds its ledgers, has too much to do, or has another clock or an older configuration.
     */
    private static EndorserAnswer of(RemoteNode endorser, Throwable failure, Metadata received) {
        String reason = GatewayErrors.describe(failure);
        Set<Refusal> kinds = Refusal.of(received, reason);
        ProposalResponse none = ProposalResponse.getDefaultInstance();
        Status status = Status.fromThrowable(failure);
        String said = String.valueOf(status.getDescription());
        if (kinds.contains(Refusal.DUPLICATE)) {
            return new EndorserAnswer(endorser, none, Code.FAILED_PRECONDITION, said, true, kinds);
        }
        // RefusalCodes sends ABORTED in place of a response with the status 500.
        return status.getCode() == Code.ABORTED
                ? new EndorserAnswer(endorser, none, Code.ABORTED, said, false, kinds)
                : new EndorserAnswer(endorser, none, Code.UNAVAILABLE, reason, false, kinds);
    }

    ErrorDetail detail() {
        return endorser.detail(message);
    }

    /** Whether the chaincode failed for want of a private value, which another peer may have. */
    boolean lacksPrivateData() {
        return kinds.contains(Refusal.PRIVATE_DATA_MISSING);
    }

    /**
     * Whether a query or a key's history was refused because it might be incomplete. A Go peer returns such a result without a word, so it cannot
     * answer in place of this endorser. The wording counts, because the last release has no code for this.
     */
    boolean isIncomplete() {
        return INCOMPLETE.matcher(message).find();
    }

    /** Whether the chaincode has run to its end, with whichever result. */
    boolean isFromChaincode() {
        return code == Code.OK || code == Code.UNKNOWN;
    }

    /** Whether the endorser has too much to do, so that the same proposal may succeed later. */
    boolean isOverload() {
        return !isFinal && kinds.contains(Refusal.OVERLOAD);
    }

    /** Returns the error that tells a client to retry, if any of these answers reports an overload. */
    static Optional<RuntimeException> overloadAmong(List<EndorserAnswer> failures) {
        return failures.stream()
                .filter(EndorserAnswer::isOverload)
                .findFirst()
                .map(first -> error(
                        Code.UNAVAILABLE,
                        Printable.of(first.message()) + " (endorser "
                                + first.endorser().name() + ")",
                        failures));
    }

    /** Returns an error with these failures as its details, which has a code if nothing but missing peers has caused them. */
    static RuntimeException error(Code code, String message, List<EndorserAnswer> failures) {
        StatusRuntimeException error = GatewayErrors.of(code, message, details(failures));
        return !failures.isEmpty()
                        && failures.stream()
                                .allMatch(each -> !each.isFinal && each.kinds.contains(Refusal.PEERS_MISSING))
                ? Refusal.PEERS_MISSING.mark(error)
                : error;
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
                false,
                Set.of());
    }

    /** Returns the same failure without the response, which may be large. */
    EndorserAnswer withoutResponse() {
        return new EndorserAnswer(endorser, ProposalResponse.getDefaultInstance(), code, message, isFinal, kinds);
    }

    boolean isSuccess() {
        return code == Code.OK;
    }
}
