package dev.grapevine.comm.grpc.admission;

import dev.grapevine.comm.grpc.Reasons;
import io.grpc.Status;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * The form in which a proposal is refused for lack of room. Fabric's gateway closes its connection to an endorser after any gRPC error, which fails
 * all its other calls there. It keeps the connection after a response with the status 500, so such a response carries the error.
 */
public final class ProposalRefusal {
    static final String METHOD = "protos.Endorser/ProcessProposal";

    private static final int SERVER_ERROR = 500;

    private ProposalRefusal() {}

    static boolean replaces(String method, Status error) {
        return method.equals(METHOD) && error.getCode() == Status.Code.RESOURCE_EXHAUSTED;
    }

    /** The message is the text that a gateway would make of the error, so a gateway still recognises an overload by its wording. */
    public static ProposalResponse of(Status error) {
        return ProposalResponse.newBuilder()
                .setResponse(Response.newBuilder().setStatus(SERVER_ERROR).setMessage(Reasons.of(error)))
                .build();
    }

    /** Returns whether the response stands for the error {@code RESOURCE_EXHAUSTED}. */
    public static boolean is(ProposalResponse response) {
        return response.getResponse().getStatus() == SERVER_ERROR
                && response.getPayload().isEmpty()
                && response.getResponse().getMessage().startsWith(Status.Code.RESOURCE_EXHAUSTED + ": ");
    }
}
