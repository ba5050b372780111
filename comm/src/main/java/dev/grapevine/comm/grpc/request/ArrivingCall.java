package dev.grapevine.comm.grpc.request;

import dev.grapevine.proto.Rejection;
import org.jspecify.annotations.Nullable;

/** A call whose connection is charged for its request until that is served. Safe from any thread. */
public interface ArrivingCall {
    /** The cost of a call that has brought nothing but headers, which may have 8 KiB. */
    int COST = 8 << 10;

    /** The cost of a frame beside its bytes, so that many small ones are no cheaper than they are. */
    int FRAME = 256;

    String host();

    /** Ends the call with a status that says why. */
    void refuse(Rejection why);

    boolean isRefused();

    /** Sets the task that runs when a service takes the request. It must not block. */
    void whenServed(Runnable task);

    /**
     * Notes that bytes have moved from the heap to the spool.
     *
     * @param progress whether the client gets the full time for a request anew
     */
    void unload(long bytes, boolean progress);

    /** Notes that the complete request is in the spool. */
    void spooled(SpooledFile file);

    @Nullable
    SpooledFile spooled();
}
