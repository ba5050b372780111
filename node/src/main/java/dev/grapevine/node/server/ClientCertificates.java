package dev.grapevine.node.server;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.Certificates;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Lets services ask for the hash of the TLS certificate that the client of the call at hand presented. */
public final class ClientCertificates implements ServerInterceptor {
    private static final Context.Key<Attributes> CALL =
            Context.keyWithDefault("attributes of the call", Attributes.EMPTY);

    /** SHA-256 of the certificate's DER; empty if the client presented none. To be called on the call's own thread. */
    public static ByteString current() {
        return Certificates.presentedHash(CALL.get());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Context context = Context.current().withValue(CALL, call.getAttributes());
        return Contexts.interceptCall(context, call, headers, next);
    }
}
