package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait to be sent to one peer. Three lanes go in this order, and each has room of its own:
 *
 * <ol>
 *   <li>Control: membership, leadership, state info, acknowledgements and the negotiation of pulls.
 *   <li>The private data for which an endorsement waits.
 *   <li>Blocks and other bulk data. The channels take turns, so that each gets an equal share of the bytes.
 * </ol>
 *
 * <p>Fabric has one queue per peer, where a heartbeat waits behind blocks or is dropped for them.
 */
final class OutboundQueue {
    private final DropTailQueue control;
    private final DropTailQueue pushes;
    private final DropTailQueue bulk;
    private final SendBudget budget;
    private final int maxMessageBytes;
    private final CommCounters counters;

    /** The size of the large frame that the stream is sending; 0 if there is none. */
    private int inTransit;

    /** @param budget that the bulk lanes of all links share */
    OutboundQueue(SettingValues config, SendBudget budget, CommCounters counters) {
        this.budget = budget;
        this.control =
                new DropTailQueue(config.get(ConnectionKeys.SEND_BUFF_SIZE), CommLimits.CONTROL_LANE_BYTES, false);
        this.pushes = new DropTailQueue(config.get(ConnectionKeys.SEND_BUFF_SIZE), CommLimits.BULK_LANE_BYTES, false);
        this.bulk = new DropTailQueue(config.get(ConnectionKeys.SEND_BUFF_SIZE), CommLimits.BULK_LANE_BYTES, true);
        this.maxMessageBytes = config.get(ConnectionKeys.MAX_RECV_MSG_SIZE);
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
        } else if (offer(outgoing, outgoing.servesEndorsement() ? pushes : bulk)) {
            budget.add(outgoing.message());
        } else {
            counters.overflow(outgoing, "bulk-lane-full");
        }
    }

    private boolean offer(Outgoing outgoing, DropTailQueue lane) {
        long held = lane.isCrowdedOut(outgoing) ? 0 : lane.bytes;
        return (lane.isEmpty() || budget.hasRoom(outgoing.message(), held)) && lane.offer(outgoing);
    }

    private DropTailQueue afterControl() {
        return pushes.isEmpty() ? bulk : pushes;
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
        Outgoing next = control.isEmpty() ? afterControl().peek() : null;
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
        Outgoing next = afterControl().poll();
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
        Outgoing pushed = pushes.remove(message);
        Outgoing outgoing = pushed == null ? bulk.remove(message) : pushed;
        if (outgoing != null) {
            budget.remove(message);
            counters.dropped(outgoing, "timed-out");
        }
    }

    boolean isEmpty() {
        return control.isEmpty() && afterControl().isEmpty();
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

    /** The messages of one channel in a lane. The turn whose first message would end soonest goes next, as in self-clocked fair queueing. */
    private static final class Turn {
        final List<Outgoing> waiting = new ArrayList<>();
        long start;
        long bytes;

        Turn(long start) {
            this.start = start;
        }

        long end() {
            return start + waiting.get(0).message().size();
        }

        /** A state response passes pushed blocks, because the receiver cannot commit those before it has the response. */
        void add(Outgoing outgoing) {
            int place = outgoing.message().message().hasStateResponse() ? 0 : waiting.size();
            while (place < waiting.size()
                    && !waiting.get(place).message().message().hasDataMsg()) {
                place++;
            }
            waiting.add(place, outgoing);
            bytes += DropTailQueue.heldSize(outgoing);
        }
    }

    /** A lane, which is bounded in messages and in bytes. It takes no message that finds it full. */
    private static final class DropTailQueue {
        private final int maxMessages;
        private final long maxBytes;
        private final boolean separatesChannels;
        private final Map<ByteString, Turn> turns = new LinkedHashMap<>();

        /** The bytes that a channel would have sent if it had always been waiting. */
        private long clock;

        private long bytes;
        private int messages;
        private int forEndorsements;

        DropTailQueue(int maxMessages, long maxBytes, boolean separatesChannels) {
            this.maxMessages = maxMessages;
            this.maxBytes = maxBytes;
            this.separatesChannels = separatesChannels;
        }

        private static int heldSize(Outgoing outgoing) {
            return outgoing.message().size() + outgoing.message().compressedSize();
        }

        private ByteString channelOf(SignedGossipMessage message) {
            return separatesChannels ? message.message().getChannel() : ByteString.EMPTY;
        }

        /** Whether the message's channel holds under half of the average. Such channels can at most double a full lane, with one more message each. */
        boolean isCrowdedOut(Outgoing outgoing) {
            Turn turn = turns.get(channelOf(outgoing.message()));
            return turn == null || (2 * turn.bytes * turns.size() < bytes && turn.waiting.size() < maxMessages);
        }

        /** Queues a message; false if there is no room. An empty lane takes one message of any size. */
        boolean offer(Outgoing outgoing) {
            int room = outgoing.patient() ? 2 * maxMessages : maxMessages;
            boolean isFull = outgoing.servesEndorsement()
                    ? forEndorsements >= Math.max(room, CommLimits.ENDORSEMENT_MESSAGES)
                    : messages - forEndorsements >= room;
            if ((isFull || bytes + heldSize(outgoing) > maxBytes) && !isCrowdedOut(outgoing)) {
                return false;
            }
            turns.computeIfAbsent(channelOf(outgoing.message()), channel -> new Turn(clock))
                    .add(outgoing);
            count(outgoing, 1);
            return true;
        }

        private @Nullable Turn next() {
            Turn next = null;
            for (Turn turn : turns.values()) {
                next = next == null || turn.end() < next.end() ? turn : next;
            }
            return next;
        }

        @Nullable
        Outgoing peek() {
            Turn next = next();
            return next == null ? null : next.waiting.get(0);
        }

        @Nullable
        Outgoing poll() {
            Turn next = next();
            if (next == null) {
                return null;
            }
            next.start = next.end();
            clock = Math.max(clock, next.start);
            return take(next, 0);
        }

        @SuppressWarnings("ReferenceEquality") // comparing the messages would compare their bytes
        @Nullable
        Outgoing remove(SignedGossipMessage message) {
            Turn turn = turns.get(channelOf(message));
            for (int place = 0; turn != null && place < turn.waiting.size(); place++) {
                if (turn.waiting.get(place).message() == message) {
                    return take(turn, place);
                }
            }
            return null;
        }

        private Outgoing take(Turn turn, int place) {
            Outgoing outgoing = turn.waiting.remove(place);
            turn.bytes -= heldSize(outgoing);
            if (turn.waiting.isEmpty()) {
                turns.remove(channelOf(outgoing.message()));
            }
            count(outgoing, -1);
            return outgoing;
        }

        private void count(Outgoing outgoing, int change) {
            bytes += (long) change * heldSize(outgoing);
            messages += change;
            forEndorsements += outgoing.servesEndorsement() ? change : 0;
        }

        boolean isEmpty() {
            return turns.isEmpty();
        }
    }
}
