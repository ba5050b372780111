package dev.grapevine.comm.grpc.response;

import io.grpc.Context;

/** One call's memory for its next response. It is released when the client has read the response, or the call has ended. */
public interface Reservation {
    /** Never waits. A call within the process has this reservation, because its responses are not copied. */
    Reservation UNLIMITED = new Reservation() {
        @Override
        public boolean tryReserve(long bytes, Runnable wake) {
            return true;
        }

        @Override
        public boolean isWaiting() {
            return false;
        }

        @Override
        public void releaseUnused() {}
    };

    /** The reservation of the current call. */
    Context.Key<Reservation> OF_CALL = Context.keyWithDefault("memory for responses", UNLIMITED);

    /**
     * Returns whether a response may be sent now. The client must have read the previous one.
     *
     * @param wake runs after a refusal, when the memory is reserved. It must not block. The caller
     *     drops its response until then, because no account covers it
     */
    boolean tryReserve(long bytes, Runnable wake);

    boolean isWaiting();

    /** Leaves the queue, and releases the memory unless an unread response occupies it. */
    void releaseUnused();
}
