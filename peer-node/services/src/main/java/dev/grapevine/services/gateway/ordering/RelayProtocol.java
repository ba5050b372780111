package dev.grapevine.services.gateway.ordering;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;

/**
 * The gRPC metadata with which peers relay calls to the gateway of a sibling. Go peers ignore it. As an interceptor of the gateway, this
 * class makes the headers available to the current call.
 */
public final class RelayProtocol implements ServerInterceptor {
    /** A header that forbids a second hop. */
    private static final Metadata.Key<String> RELAYED =
            Metadata.Key.of("grapevine-relayed", Metadata.ASCII_STRING_MARSHALLER);

    /** A header with a signature, which turns the call into the query whether the peer reaches the channel's orderers. */
    private static final Metadata.Key<byte[]> ROUTE_QUERY =
            Metadata.Key.of("grapevine-route-query-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /** A trailer of an error, which promises that no orderer has the transaction. */
    private static final Metadata.Key<String> UNSENT =
            Metadata.Key.of("grapevine-unsent", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Metadata> HEADERS = Context.key("headers of a sibling's call");

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return headers.containsKey(RELAYED)
                ? Contexts.interceptCall(Context.current().withValue(HEADERS, headers), call, headers, next)
                : next.startCall(call, headers);
    }

    public static Metadata relayHeaders() {
        Metadata headers = new Metadata();
        headers.put(RELAYED, "1");
        return headers;
    }

    public static boolean isRelayed() {
        return HEADERS.get() != null;
    }

    static ByteString signedText(String channel) {
        return ByteString.copyFromUtf8("grapevine route query " + channel);
    }

    /** The envelope has no signature, so a peer that does not know the query refuses it with INVALID_ARGUMENT. */
    static SubmitRequest query(String channel, SignedData credential) {
        return SubmitRequest.newBuilder()
                .setChannelId(channel)
                .setPreparedTransaction(Envelope.newBuilder().setPayload(credential.identity()))
                .build();
    }

    static Metadata queryHeaders(SignedData credential) {
        Metadata headers = relayHeaders();
        headers.put(ROUTE_QUERY, credential.signature().toByteArray());
        return headers;
    }

    /** Returns the caller's credential if the current call is a route query. */
    static Optional<SignedData> querier(SubmitRequest request) {
        return Optional.ofNullable(HEADERS.get())
                .map(headers -> headers.get(ROUTE_QUERY))
                .map(signature -> new SignedData(
                        request.getPreparedTransaction().getPayload(),
                        signedText(request.getChannelId()),
                        ByteString.copyFrom(signature)));
    }

    static StatusRuntimeException markUnsent(StatusRuntimeException error) {
        Metadata trailers = Objects.requireNonNullElseGet(error.getTrailers(), Metadata::new);
        trailers.put(UNSENT, "1");
        return error.getStatus().asRuntimeException(trailers);
    }

    static boolean isUnsent(Metadata trailers) {
        return trailers.containsKey(UNSENT);
    }
}
