package dev.grapevine.comm;

import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.large.LargeArrays;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait to be sent to one peer, in two lanes: control (membership, leadership, state info, acknowledgements, pull
 * negotiation) goes first and has room of its own, so that a heartbeat neither waits behind blocks nor is dropped for them.
 * Fabric has one queue per peer, where it does both.
 */
final class OutboundQueue {
    private final DropTailQueue control;
    private final DropTailQueue bulk;
    private final SendBudget budget;
    private final int maxMessageBytes;
    private final CommCounters counters;

    /** The size of the large frame that the stream is sending; 0 if there is none. */
    private int inTransit;

    /** @param budget that the bulk lanes of all links share */
    OutboundQueue(CommConfig config, SendBudget budget, CommCounters counters) {
        this.budget = budget;
        this.control = new DropTailQueue(config.sendBuffSize(), CommLimits.CONTROL_LANE_BYTES);
        this.bulk = new DropTailQueue(config.sendBuffSize(), CommLimits.BULK_LANE_BYTES);
        this.maxMessageBytes = config.transport().maxMessageBytes();
        this.counters = counters;
    }

    /** Queues a message, or drops and counts it if its lane is full or no receiver would accept it. */
    void add(Outgoing outgoing) {
        if (outgoing.message().size() > maxMessageBytes) {
            counters.dropped(outgoing, "oversized");
            return;
        }
        if (!isBulk(outgoing.message())) {
            if (!control.offer(outgoing)) {
                counters.overflow(outgoing, "control-lane-full");
            }
        } else if ((bulk.isEmpty() || budget.hasRoom(outgoing.message(), bulk.bytes())) && bulk.offer(outgoing)) {
            budget.add(outgoing.message());
        } else {
            counters.overflow(outgoing, "bulk-lane-full");
        }
    }

    /** Messages with blocks or their like must not stand before a heartbeat. */
    private static boolean isBulk(SignedGossipMessage message) {
        return switch (message.type()) {
            case STATE_SNAPSHOT, PRIVATERES, PRIVATE_DATA -> true;
            default -> message.carriesBlocks();
        };
    }

    /**
     * Takes the next message for a stream that has sent all earlier ones.
     *
     * @param resume run when a large message, which has to wait for those of other links, may go on
     */
    @Nullable
    Outgoing pollForStream(Runnable resume) {
        sent();
        Outgoing next = control.isEmpty() && !bulk.isEmpty() ? bulk.waiting.get(0) : null;
        if (next != null && next.message().size() >= LargeArrays.LARGE) {
            if (!budget.beginTransit(next.message().size(), resume)) {
                return null;
            }
            inTransit = next.message().size();
        }
        return poll();
    }

    /** Notes that the stream holds no frame any more. */
    void sent() {
        int size = inTransit;
        if (size > 0) {
            inTransit = 0;
            budget.endTransit(size);
        }
    }

    @Nullable
    Outgoing poll() {
        Outgoing urgent = control.poll();
        if (urgent != null) {
            return urgent;
        }
        Outgoing next = bulk.poll();
        if (next != null) {
            budget.remove(next.message());
        }
        return next;
    }

    /** Takes out all that waits in the control lane, without regard to whether the stream is ready for it. */
    void drainControl(Consumer<Outgoing> last) {
        for (Outgoing next = control.poll(); next != null; next = control.poll()) {
            last.accept(next);
        }
    }

    /** Drops a message with private data, unless it has left already. */
    void withdraw(SignedGossipMessage message) {
        Outgoing outgoing = bulk.remove(message);
        if (outgoing != null) {
            budget.remove(message);
            counters.dropped(outgoing, "timed-out");
        }
    }

    boolean isEmpty() {
        return control.isEmpty() && bulk.isEmpty();
    }

    void drop(String reason) {
        for (Outgoing next = poll(); next != null; next = poll()) {
            counters.dropped(next, reason);
        }
    }

    void moveTo(OutboundQueue other) {
        for (Outgoing next = poll(); next != null; next = poll()) {
            other.add(next);
        }
    }

    /** Outgoing messages in order, bounded in messages and in bytes; what finds it full is not taken. */
    private static final class DropTailQueue {
        private final int maxMessages;
        private final long maxBytes;
        private final List<Outgoing> waiting = new ArrayList<>();
        private long bytes;
        private int forEndorsements;

        DropTailQueue(int maxMessages, long maxBytes) {
            this.maxMessages = maxMessages;
            this.maxBytes = maxBytes;
        }

        private static int heldSize(Outgoing outgoing) {
            return outgoing.message().size() + outgoing.message().compressedSize();
        }

        /** Queues a message; false if there is no room. An empty queue takes one message of any size. */
        boolean offer(Outgoing outgoing) {
            int size = heldSize(outgoing);
            int room = outgoing.patient() ? 2 * maxMessages : maxMessages;
            boolean isFull = outgoing.servesEndorsement()
                    ? forEndorsements >= Math.max(room, CommLimits.ENDORSEMENT_MESSAGES)
                    : waiting.size() - forEndorsements >= room;
            if (!waiting.isEmpty() && (isFull || bytes + size > maxBytes)) {
                return false;
            }
            waiting.add(placeOf(outgoing), outgoing);
            bytes += size;
            forEndorsements += outgoing.servesEndorsement() ? 1 : 0;
            return true;
        }

        /** A state response passes pushed blocks, because the receiver cannot commit those before it has the response. */
        private int placeOf(Outgoing outgoing) {
            int place = outgoing.message().message().hasStateResponse() ? 0 : waiting.size();
            while (place < waiting.size()
                    && !waiting.get(place).message().message().hasDataMsg()) {
                place++;
            }
            return place;
        }

        @Nullable
        Outgoing poll() {
            Outgoing next = waiting.isEmpty() ? null : waiting.remove(0);
            if (next != null) {
                left(next);
            }
            return next;
        }

        @SuppressWarnings("ReferenceEquality") // comparing the messages would compare their bytes
        @Nullable
        Outgoing remove(SignedGossipMessage message) {
            for (Iterator<Outgoing> each = waiting.iterator(); each.hasNext(); ) {
                Outgoing outgoing = each.next();
                if (outgoing.message() == message) {
                    each.remove();
                    left(outgoing);
                    return outgoing;
                }
            }
            return null;
        }

        private void left(Outgoing outgoing) {
            bytes -= heldSize(outgoing);
            forEndorsements -= outgoing.servesEndorsement() ? 1 : 0;
        }

        boolean isEmpty() {
            return waiting.isEmpty();
        }

        long bytes() {
            return bytes;
        }
    }
}
