package dev.grapevine.comm.grpc.admission;

import dev.grapevine.comm.grpc.wire.Reasons;
import io.grpc.Metadata;
import io.grpc.Status;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/**
 * The form in which this peer refuses a proposal for a reason of its own. Fabric's gateway closes its connection to an endorser after any gRPC error,
 * which fails all its other calls there, so it gets a response with the status 500. Other clients get the error, because Fabric's 2.2 SDKs take
 * any response for the chaincode's answer, and ask no other peer.
 */
public final class ProposalRefusal {
    static final String METHOD = "protos.Endorser/ProcessProposal";

    static final Metadata.Key<String> USER_AGENT = Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private static final int SERVER_ERROR = 500;

    private ProposalRefusal() {}

    /** Returns whether a call may come from Fabric's gateway, which has only the name of its gRPC library. */
    public static boolean isForGo(Metadata headers) {
        return isGo(headers.get(USER_AGENT));
    }

    static boolean isGo(@Nullable CharSequence userAgent) {
        return String.valueOf(userAgent).contains("grpc-go/");
    }

    /** Returns whether Fabric's gateway gets a response in place of this error of the admission. */
    static boolean replaces(String method, Status error) {
        return method.equals(METHOD) && error.getCode() == Status.Code.RESOURCE_EXHAUSTED;
    }

    /** The message is the text that a gateway would make of the error, so a gateway still recognises an overload by its wording. */
    public static ProposalResponse of(Status error) {
        return ProposalResponse.newBuilder()
                .setResponse(Response.newBuilder().setStatus(SERVER_ERROR).setMessage(Reasons.of(error)))
                .build();
    }

    /** Returns whether the response stands for the error {@code RESOURCE_EXHAUSTED}. The last release sends it to every client. */
    public static boolean is(ProposalResponse response) {
        return response.getResponse().getStatus() == SERVER_ERROR
                && response.getPayload().isEmpty()
                && response.getResponse().getMessage().startsWith(Status.Code.RESOURCE_EXHAUSTED + ": ");
    }
}
