package dev.grapevine.comm.grpc.admission;

import dev.grapevine.proto.Rejection;
import org.jspecify.annotations.Nullable;

/** A call whose request is arriving. */
public interface ArrivingCall {
    /** The cost of a frame beside its bytes, so that many small ones are no cheaper than they are. */
    int FRAME = 256;

    String host();

    CallCharge charge();

    /** Counts bytes that have arrived or, if the number is negative, that have left the heap. On the connection's thread. */
    void bring(long bytes);

    /** Returns the task that has gRPC read a unary call's request, or null for any other call. */
    @Nullable
    Runnable reader();

    /** Notes whether the request waits for its turn, which is not the client's fault. */
    void setQueued(boolean queued);

    /** Ends the call with a status that says why. From any thread. */
    void refuse(Rejection why);

    /** Whether the call has ended, or is about to be reset. */
    boolean isOver();
}
