package dev.grapevine.comm.grpc;

import dev.grapevine.comm.FairShare;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;

/** A connection that a client has made to this node. Its counts belong to {@link InboundConnections}. */
final class InboundConnection {
    private static final ThreadLocal<String> ARRIVING = new ThreadLocal<>();

    /** Its calls that are not over, by the number of their HTTP/2 stream. Safe from any thread. */
    final ConcurrentMap<Integer, InboundCall> requests = new ConcurrentHashMap<>();

    /** More than the nanoseconds of any silence, and little enough for thousands to add up. */
    private static final long CONNECTION = 1L << 42;

    /** An ordinary call is charged for no more bytes than this. */
    private static final int SMALL_CALL = 16 << 10;

    /** How many of them are being served. */
    int served;
    /** Bytes that the others hold. */
    long held;

    private volatile boolean authenticated;
    private volatile long heard = System.nanoTime();
    private final String address;
    private final String host;
    private final Runnable cut;
    private volatile BiConsumer<Rejection, Runnable> endCalls = (why, then) -> then.run();

    /**
     * @param address the other side's, with its port
     * @param cut ends the connection at once
     */
    InboundConnection(String address, Runnable cut) {
        this.address = address.substring(address.indexOf('/') + 1);
        this.host = FairShare.hostOf(this.address);
        this.cut = cut;
    }

    /** The connection that is set up on this thread is the connection's. */
    void arrive() {
        ARRIVING.set(host);
    }

    /** The host whose connection is set up on this thread. Netty asks for a connection's TLS without saying whose it is. */
    static String arriving() {
        return String.valueOf(ARRIVING.get());
    }

    String address() {
        return address;
    }

    String host() {
        return host;
    }

    long held() {
        return held;
    }

    /** The client has proven an identity, by a trusted TLS certificate or by gossip's handshake. */
    void authenticate() {
        authenticated = true;
    }

    boolean isAuthenticated() {
        return authenticated;
    }

    void hear() {
        heard = System.nanoTime();
    }

    /**
     * How soon it gives way to another connection: never while it is served, and sooner the longer it has said nothing. So a flood of silent
     * ones pushes out none that shakes hands in time. Of a host the number of connections counts, whatever their silence.
     */
    long idleness() {
        return served > 0 ? 0 : CONNECTION + System.nanoTime() - heard;
    }

    /** Returns the calls that have waited for the client longer than so many nanoseconds. */
    List<InboundCall> overdue(long patience) {
        return requests.values().stream()
                .filter(request -> request.waited() > patience)
                .toList();
    }

    /**
     * Returns the streams of the calls for which the connection is charged.
     *
     * @param halfSuffices whether half of the bytes may stay. The newest large requests then go first, so that a burst that is repeated makes
     *     progress, and leaves listeners and small calls alone
     */
    List<Integer> callsToEnd(boolean halfSuffices) {
        record Charged(int stream, long bytes, boolean wasServed) {}
        List<Charged> calls = requests.entrySet().stream()
                .map(call -> new Charged(
                        call.getKey(), call.getValue().held(), call.getValue().wasServed()))
                .sorted(Comparator.comparing((Charged call) -> call.bytes() <= SMALL_CALL)
                        .thenComparing(Charged::wasServed)
                        .thenComparingInt(call -> -call.stream()))
                .toList();
        long left = calls.stream().mapToLong(Charged::bytes).sum();
        long kept = halfSuffices ? left / 2 : 0;
        List<Integer> ended = new ArrayList<>();
        for (Charged call : calls) {
            if (left > kept && call.bytes() > 0) {
                ended.add(call.stream());
                left -= call.bytes();
            }
        }
        return ended;
    }

    /** Sets how {@link #endCalls} works, once the connection can have calls. */
    void endCallsBy(BiConsumer<Rejection, Runnable> action) {
        endCalls = action;
    }

    /** Ends the {@link #callsToEnd} with a status that says why, and then runs a task. If the client does not read, the connection is cut instead. */
    void endCalls(Rejection why, Runnable then) {
        endCalls.accept(why, then);
    }

    void cut() {
        cut.run();
    }
}
