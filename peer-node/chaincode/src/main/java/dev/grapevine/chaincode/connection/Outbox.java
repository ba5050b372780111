package dev.grapevine.chaincode.connection;

import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** The messages for one chaincode, which wait here within a limit while the chaincode does not read. Safe from any thread. */
public final class Outbox {
    /** The sending side of a gRPC call. It is used by one thread at a time. */
    public interface Call {
        boolean isReady();

        void write(ChaincodeMessage message);

        /** Called once, and last. */
        void finish();
    }

    private record Unsent(ChaincodeMessage message, Charge charge) {}

    /** Transactions wait above this fraction of the account, of which a chaincode may use half. The rest is for the responses that are being built. */
    private static final int BACKLOG_DIVISOR = 16;

    private final Call call;
    private final Quota memory;
    private final Queue<Unsent> unsent = new ArrayDeque<>();
    /** Large messages have a share of their own, so that they leave room for the errors that replace them. */
    private final Charge large;

    private final Charge small;

    @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
    private final Set<CompletableFuture<Boolean>> waiting = new LinkedHashSet<>();

    private boolean closed;

    public Outbox(Call call, Quota memory) {
        this.call = call;
        this.memory = memory;
        this.small = memory.open(this);
        this.large = memory.open(new Object());
    }

    /** False if there is no room for the message. */
    public boolean offer(ChaincodeMessage message) {
        return offer(message, small);
    }

    /** As {@link #offer}, for a large message whose refusal fails only its transaction. */
    public boolean offerLarge(ChaincodeMessage message) {
        return offer(message, large);
    }

    private synchronized boolean offer(ChaincodeMessage message, Charge charge) {
        if (closed) {
            return true;
        }
        if (unsent.isEmpty() && call.isReady()) {
            call.write(message);
            return true;
        }
        int size = message.getSerializedSize();
        boolean taken = charge.equals(large) ? large.tryAdd(size) : takeSmall(size);
        return taken && unsent.add(new Unsent(message, charge));
    }

    /** The parent budget is not asked, because the refusal of a small message ends the chaincode's stream. */
    private boolean takeSmall(int size) {
        boolean taken = memory.fitsShare(this, size);
        if (taken) {
            small.add(size);
        }
        return taken;
    }

    /** Implements {@link dev.grapevine.chaincode.conversation.ChaincodeStream.Wire#backlog}. */
    public synchronized Optional<CompletableFuture<?>> backlog() {
        if (small.bytes() + large.bytes() <= memory.limit() / BACKLOG_DIVISOR) {
            return Optional.empty();
        }
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        waiting.add(sent);
        CompletableFuture<?> unused = sent.whenComplete((done, cancelled) -> forget(sent));
        return Optional.of(sent);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private synchronized void forget(CompletableFuture<Boolean> waiter) {
        waiting.remove(waiter);
    }

    /** Sends as many waiting messages as the call accepts. */
    public void drain() {
        writeUnsent().forEach(waiter -> waiter.complete(true));
    }

    /** Returns the transactions that may continue. Half of the backlog must be gone, because all of them are woken. */
    private synchronized List<CompletableFuture<Boolean>> writeUnsent() {
        while (!unsent.isEmpty() && call.isReady()) {
            Unsent next = unsent.remove();
            refund(next);
            call.write(next.message());
        }
        return 2 * (small.bytes() + large.bytes()) <= memory.limit() / BACKLOG_DIVISOR
                ? List.copyOf(waiting)
                : List.of();
    }

    private void refund(Unsent gone) {
        gone.charge().release(gone.message().getSerializedSize());
    }

    public synchronized void close() {
        if (!closed) {
            closed = true;
            unsent.forEach(this::refund);
            unsent.clear();
            call.finish();
        }
    }
}
