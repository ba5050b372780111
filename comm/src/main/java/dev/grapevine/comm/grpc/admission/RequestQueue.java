package dev.grapevine.comm.grpc.admission;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import dev.grapevine.proto.memory.Quota;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Lets the large requests of one connection wait for each other, first in, first out, and submissions before the others. A request never waits for another connection.
 *
 * <p>While the peer has room, every request may use a wide flow control window, and costs no round trip. Otherwise that window is narrowed, and only
 * the oldest requests are sent, each with a window of its own size. gRPC reads a request only when it is complete, so it renews no window. On the
 * connection's thread.
 */
public final class RequestQueue {
    /** A request up to this size never waits, so that the large calls of a chaincode that hangs do not hold it up. */
    static final int ORDINARY = 32 << 10;

    /** The wide window is this fraction of the budget for incomplete requests. Each connection can overrun a narrowing by it. */
    private static final int WINDOW_DIVISOR = 16;

    /** Memory is short above this fraction of that budget. The rest is for those overruns, and for the requests that have their turn. */
    private static final int SHORT_DIVISOR = 4;

    private static final int WIDEST = 8 << 20;

    /** A connection's calls may take half of what others leave. Its proposals wait at a fifth, which leaves room for their endorsements and for submissions. */
    private static final int SERVED_DIVISOR = 5;

    private final CallStream connection;
    private final RequestSizes sizes;
    private final Object user;
    private final LongSupplier incompleteBytes;
    private int wide = CallStream.FULL_WINDOW;
    private final Set<Request> waiting = new TreeSet<>(Comparator.comparing((Request request) -> !request.isCompleting)
            .thenComparingInt(request -> request.stream.id()));
    private long inTurn;
    private int inService;
    private boolean isShort;
    private boolean isUsed;
    private int window = CallStream.FULL_WINDOW;

    /** Netty takes each acknowledged window for the current one, so only one SETTINGS frame may be open. The first is gRPC's. */
    private boolean awaitsAcknowledgement = true;

    /**
     * @param connection the stream 0
     * @param user stands for the connection in the account of the admitted calls
     */
    public RequestQueue(CallStream connection, RequestSizes sizes, Object user, LongSupplier incompleteBytes) {
        this.connection = connection;
        this.sizes = sizes;
        this.user = user;
        this.incompleteBytes = incompleteBytes;
    }

    /** One request, from its first bytes until its call's charge has ended. */
    final class Request {
        private final CallStream stream;
        private final ArrivingCall call;
        private final int size;
        private final boolean isCompleting;
        private final Runnable reader;
        private int turn;
        private boolean isComplete;
        private boolean isRead;

        private Request(CallStream stream, ArrivingCall call, int size, boolean isCompleting, Runnable reader) {
            this.stream = stream;
            this.call = call;
            this.size = size;
            this.isCompleting = isCompleting;
            this.reader = reader;
        }

        /** Notes a frame. A complete request passes the others if there is room for it, because they may be on a slow line. */
        void arrived(boolean isLast) {
            if (isLast) {
                isComplete = true;
                endTurn();
                if (inService == 0 || canBeServed(this, 0)) {
                    read();
                } else {
                    call.setQueued(true);
                    waiting.add(this);
                }
            }
            review();
        }

        private void beginTurn() {
            // Two windows are sent in turn at once, so the longest upload leaves one to others.
            turn = Math.min(size, wide);
            inTurn += turn;
            // Netty announces an increment only if it at least doubles the window.
            stream.widen((long) size + wide);
        }

        private void endTurn() {
            inTurn -= turn;
            turn = 0;
        }

        private void leaveQueue() {
            waiting.remove(this);
            call.setQueued(false);
        }

        private void read() {
            leaveQueue();
            isRead = true;
            inService++;
            reader.run();
        }

        private void end() {
            leaveQueue();
            endTurn();
            inService -= isRead ? 1 : 0;
            review();
        }
    }

    Request enter(CallStream stream, ArrivingCall call, int size, boolean isCompleting, Runnable reader) {
        isUsed = true;
        if (size > wide) {
            int before = wide;
            wide = (int) Longs.constrainToRange(sizes.memory() / WINDOW_DIVISOR, wide, WIDEST);
            connection.widen(wide - before);
        }
        Request request = new Request(stream, call, size, isCompleting, reader);
        waiting.add(request);
        call.setQueued(true);
        call.charge().whenEnded(request::end);
        return request;
    }

    boolean isShort() {
        return isShort;
    }

    private boolean canBeServed(Request request, long before) {
        long bytes = before + request.size;
        Quota served = sizes.served();
        long own = served.usedBy(user);
        return (request.isCompleting ? 2 : SERVED_DIVISOR) * (own + bytes) <= served.limit() - (served.used() - own)
                && served.fitsParent(bytes);
    }

    private boolean canArrive(Request next) {
        return incompleteBytes.getAsLong() + inTurn + next.size <= sizes.memory() / SHORT_DIVISOR;
    }

    /** A request that has nothing of its connection to wait for goes on, and is refused if there is no room then. */
    private boolean mayGo(Request next) {
        return (inTurn == 0 && inService == 0)
                || (canBeServed(next, inTurn)
                        && (next.isComplete || inTurn == 0 || (inTurn + next.size <= 2L * wide && canArrive(next))));
    }

    /** Of the announced sizes only the next request's counts, or else uploads on a slow line would narrow a near client's window. */
    private boolean lacksRoomFor(Request next) {
        return incompleteBytes.getAsLong() > sizes.memory() / SHORT_DIVISOR
                || next.size > sizes.memory() / 2
                || (inService > 0 && !canBeServed(next, 0));
    }

    private void review() {
        Request next = Iterables.getFirst(waiting, null);
        for (; next != null && mayGo(next); next = Iterables.getFirst(waiting, null)) {
            if (next.isComplete) {
                next.read();
            } else {
                next.leaveQueue();
                next.beginTurn();
            }
        }
        isShort = next != null && (isShort || lacksRoomFor(next));
        int wanted = isShort ? CallCharge.FREE : wide;
        if (wanted != window && !awaitsAcknowledgement) {
            window = wanted;
            awaitsAcknowledgement = true;
            connection.announce(wanted);
        }
    }

    public void settingsAcknowledged() {
        awaitsAcknowledgement = false;
        if (isUsed) {
            connection.renewAll();
            review();
        }
    }
}
