package dev.grapevine.interop.lab;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.util.List;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * Lets a submit succeed if its only errors say that the transaction is already ordered. BFT orderers can write the block before a gateway has reached
 * all of them, and a Go gateway counts the responses of the late ones against the quorum.
 */
final class AlreadyOrdered implements ClientInterceptor {
    private static final String PROCESSED = "failed to submit request: request already processed";

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(tolerating(method, listener), headers);
            }
        };
    }

    private static <R> ClientCall.Listener<R> tolerating(
            MethodDescriptor<?, R> method, ClientCall.Listener<R> listener) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                if (status.getCode() == Status.Code.UNAVAILABLE && isOrdered(status, trailers)) {
                    // The response to a submit has no fields.
                    super.onMessage(method.parseResponse(InputStream.nullInputStream()));
                    super.onClose(Status.OK, new Metadata());
                } else {
                    super.onClose(status, trailers);
                }
            }
        };
    }

    private static boolean isOrdered(Status status, Metadata trailers) {
        List<ErrorDetail> details = new GatewayException(status.asRuntimeException(trailers)).getDetails();
        return !details.isEmpty()
                && details.stream().allMatch(detail -> detail.getMessage().endsWith(PROCESSED));
    }
}
