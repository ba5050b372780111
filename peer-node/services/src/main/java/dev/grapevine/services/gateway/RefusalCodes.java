package dev.grapevine.services.gateway;

import com.google.common.base.Ascii;
import dev.grapevine.comm.grpc.admission.ProposalRefusal;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.services.gateway.failover.Refusal;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.jspecify.annotations.Nullable;

/**
 * Gives the endorser's refusals the form that their client needs, which {@link ProposalRefusal} explains. It also adds the codes of {@link Refusal}, so that no other peer depends on this release's wording. They are derived from
 * that wording here, because many refusals pass through the chaincode, which returns only a text.
 */
public final class RefusalCodes implements ServerInterceptor {
    private static final int SERVER_ERROR = 500;

    /** A character takes up to nine bytes of the trailers, of which clients accept 8 KiB. */
    private static final int LONGEST_ERROR = 800;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(new CodedCall<>(call, ProposalRefusal.isForGo(headers)), headers);
    }

    /** Returns the error for a response in which the peer, and not the chaincode, says that another peer may do better. */
    private static Optional<Status> errorFor(ProposalResponse response, Set<Refusal> kinds) {
        boolean isOverload = kinds.contains(Refusal.OVERLOAD);
        if (response.getResponse().getStatus() != SERVER_ERROR
                || !response.getPayload().isEmpty()
                || !(isOverload || kinds.contains(Refusal.UNFIT))) {
            return Optional.empty();
        }
        Status error = isOverload ? Status.RESOURCE_EXHAUSTED : Status.ABORTED;
        return Optional.of(
                error.withDescription(Ascii.truncate(response.getResponse().getMessage(), LONGEST_ERROR, "...")));
    }

    /** The headers wait for the only response, so that a gateway has the codes when that arrives. */
    private static final class CodedCall<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {
        private final boolean isForGo;
        private Metadata headers = new Metadata();
        private @Nullable Status inPlaceOfResponse;

        CodedCall(ServerCall<Q, A> call, boolean isForGo) {
            super(call);
            this.isForGo = isForGo;
        }

        @Override
        public void sendHeaders(Metadata held) {
            headers = held;
        }

        @Override
        public void sendMessage(A message) {
            if (message instanceof ProposalResponse response && !response.hasEndorsement()) {
                Set<Refusal> kinds = Refusal.of(headers, response.getResponse().getMessage());
                Refusal.write(kinds, headers);
                inPlaceOfResponse = isForGo ? null : errorFor(response, kinds).orElse(null);
            }
            if (inPlaceOfResponse == null) {
                super.sendHeaders(headers);
                super.sendMessage(message);
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            Status.Code code = status.getCode();
            if (inPlaceOfResponse != null) {
                super.close(inPlaceOfResponse, headers);
            } else if (isForGo && (code == Status.Code.RESOURCE_EXHAUSTED || code == Status.Code.UNAVAILABLE)) {
                sendMessage(getMethodDescriptor()
                        .parseResponse(ProposalRefusal.of(status).toByteString().newInput()));
                super.close(Status.OK, trailers);
            } else {
                if (!status.isOk()) {
                    Refusal.write(Refusal.of(trailers, Reasons.of(status)), trailers);
                }
                super.close(status, trailers);
            }
        }
    }
}
