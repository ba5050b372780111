package dev.grapevine.comm.grpc.admission;

import dev.grapevine.base.memory.Charge;
import io.grpc.Context;
import io.grpc.Status;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The one charge of a client's call, for its request and for the result that it keeps while it waits for others. It lasts until the call and all
 * work for it have ended. This class is thread-safe.
 */
public final class CallCharge {
    /** The charge of the current call. A call from within the process has none. */
    public static final Context.Key<CallCharge> OF_CALL = Context.key("charge of the call");

    public static final String NO_ROOM =
            "the calls being served have filled their memory (account served_requests); try again";

    /** Requests and results up to this size are bounded by the concurrency limits alone, so that large calls cannot keep them out. */
    static final int FREE = 8 << 10;

    private final Charge charge;
    private final Executor connectionThread;
    private final AtomicInteger holders = new AtomicInteger(1);
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private volatile @Nullable Runnable whenEnded;
    volatile @Nullable SpooledFile spooled;
    private long request;
    private long result;

    public CallCharge(Charge charge, Executor connectionThread) {
        this.charge = charge;
        this.connectionThread = connectionThread;
    }

    /** Returns a function that charges the current call for a result, in place of a smaller one. The function returns false if there is no room. */
    public static LongPredicate forResult() {
        CallCharge current = OF_CALL.get();
        return bytes -> current == null || bytes <= FREE || current.tryGrow(0, bytes);
    }

    /**
     * Charges the current call for the objects of its dense request, in addition to the request's bytes.
     *
     * @return true, so that a parser can use this method as its check for room
     * @throws io.grpc.StatusRuntimeException if there is no room
     */
    public static boolean requireRoom(long bytes) {
        CallCharge current = OF_CALL.get();
        if (current != null && !current.tryAddToRequest(bytes)) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription(NO_ROOM + ", or send fewer items: parsing this request takes " + bytes + " bytes")
                    .asRuntimeException();
        }
        return true;
    }

    private synchronized boolean tryAddToRequest(long bytes) {
        return tryGrow(request + bytes, 0);
    }

    /** Keeps the current call's charge for work that may outlive the call. The result must run once, when that work has ended. */
    public static Runnable holdCurrent() {
        CallCharge current = OF_CALL.get();
        return current == null ? () -> {} : current.hold();
    }

    /** Charges for a request, in place of a smaller one. Returns false if there is no room. */
    public boolean tryHoldRequest(long bytes) {
        return bytes <= FREE || tryGrow(bytes, 0);
    }

    private synchronized boolean tryGrow(long ofRequest, long ofResult) {
        long before = request + result;
        long after = Math.max(request, ofRequest) + Math.max(result, ofResult);
        // The whole is judged anew, or else a call that is alone would compete with itself for its share.
        charge.release(before);
        if (after > before && charge.tryAdd(after)) {
            request = Math.max(request, ofRequest);
            result = Math.max(result, ofResult);
            return true;
        }
        charge.add(before);
        return after == before;
    }

    /** As {@link #holdCurrent}, for this call. */
    public Runnable hold() {
        return holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0 ? () -> {} : this::drop;
    }

    /** Gives up the call's own hold. Further calls of this method do nothing. */
    public void release() {
        if (!isReleased.getAndSet(true)) {
            drop();
        }
    }

    private void drop() {
        if (holders.decrementAndGet() == 0) {
            charge.close();
            Runnable task = whenEnded;
            if (task != null) {
                connectionThread.execute(task);
            }
        }
    }

    /** Sets the task that runs on the connection's thread when the charge has ended. */
    void whenEnded(Runnable task) {
        whenEnded = task;
    }
}
