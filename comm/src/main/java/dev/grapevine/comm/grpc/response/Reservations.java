package dev.grapevine.comm.grpc.response;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.function.BiFunction;

/** Sets {@link Reservation#OF_CALL} for the services. */
public record Reservations(BiFunction<ServerCall<?, ?>, Metadata, Reservation> ofCall) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Context context = Context.current().withValue(Reservation.OF_CALL, ofCall.apply(call, headers));
        return Contexts.interceptCall(context, call, headers, next);
    }
}
