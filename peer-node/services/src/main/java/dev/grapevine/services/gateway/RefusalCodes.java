package dev.grapevine.services.gateway;

import dev.grapevine.comm.grpc.Reasons;
import dev.grapevine.services.gateway.failover.Refusal;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/**
 * Adds the codes of {@link Refusal} to the endorser's refusals, so that no other peer depends on this release's wording. They are derived from
 * that wording here, because many refusals pass through the chaincode, which returns only a text.
 */
public final class RefusalCodes implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(new CodedCall<>(call), headers);
    }

    /** The headers wait for the only response, so that a gateway has the codes when that arrives. */
    private static final class CodedCall<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {
        private Metadata headers = new Metadata();

        CodedCall(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void sendHeaders(Metadata held) {
            headers = held;
        }

        @Override
        public void sendMessage(A message) {
            if (message instanceof ProposalResponse response && !response.hasEndorsement()) {
                Refusal.write(Refusal.of(headers, response.getResponse().getMessage()), headers);
            }
            super.sendHeaders(headers);
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!status.isOk()) {
                Refusal.write(Refusal.of(trailers, Reasons.of(status)), trailers);
            }
            super.close(status, trailers);
        }
    }
}
