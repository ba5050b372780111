package dev.grapevine.bank.contract;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Holds transactions inside the chaincode until the test closes this object. A proposal names the gate in an argument. */
public final class Gate implements AutoCloseable {
    /** The name of a gate that holds nothing. */
    public static final String NONE = "";

    private static final Map<String, Gate> HOLDING = new ConcurrentHashMap<>();

    private final String name = UUID.randomUUID().toString();
    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    public Gate() {
        HOLDING.put(name, this);
    }

    public String name() {
        return name;
    }

    /** Called by the chaincode. Returns once the gate has been released. */
    static void pass(String name) {
        Gate gate = HOLDING.get(name);
        if (gate != null) {
            gate.reached.complete(null);
            gate.released.join();
        }
    }

    /** Waits until a transaction is held, and throws if {@code call} ends first. */
    public void awaitArrivalOf(CompletableFuture<?> call) {
        Object unused = CompletableFuture.anyOf(reached, call).join();
        if (!reached.isDone()) {
            throw new IllegalStateException("the call has ended without reaching the gate");
        }
    }

    /** Releases the transactions after a time at the latest. */
    public void releaseAfter(Duration time) {
        CompletableFuture<Void> unused = released.completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        HOLDING.remove(name);
        released.complete(null);
    }
}
